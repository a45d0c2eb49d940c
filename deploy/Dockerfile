# Build from the repository root: docker build -f deploy/Dockerfile -t sensocto .
# The base image must use glibc, which the embedded PostgreSQL needs.
FROM node:26-bookworm-slim AS build
WORKDIR /src
COPY . .
# The `prepare` script compiles the server and the web UI into dist.
RUN npm ci
# Leaves only the server's dependencies, in their locked versions. The base image already has Node.
RUN rm -rf node_modules && npm ci --omit=dev --workspaces=false && rm -rf node_modules/node-linux-* node_modules/.bin

FROM node:26-bookworm-slim
# WEB_CONCURRENCY needs nats-server. tini reaps the processes that a crashed database leaves behind.
RUN apt-get update && apt-get install -y --no-install-recommends nats-server tini && rm -rf /var/lib/apt/lists/*
WORKDIR /app
COPY --from=build /src/node_modules node_modules
COPY --from=build /src/dist dist
COPY --from=build /src/bin bin
COPY --from=build /src/package package
COPY --from=build /src/package.json /src/LICENSE ./
# A new volume inherits the owner of its mount point.
RUN ln -s /app/bin/sensocto.mjs /usr/local/bin/sensocto && install -d -o node -g node -m 700 /data /files
ENV NODE_ENV=production DATA_DIR=/data PORT=4000
USER node
VOLUME /data
EXPOSE 4000
HEALTHCHECK --interval=10s --timeout=5s --start-period=90s CMD node -e "fetch('http://127.0.0.1:$PORT/health/live').then(({ ok }) => process.exit(ok ? 0 : 1))"
ENTRYPOINT ["tini", "-s", "--", "sensocto"]
CMD ["start"]
