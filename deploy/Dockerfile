# Build from the top folder: docker build -f deploy/Dockerfile -t netsplit .
FROM node:26-bookworm-slim AS build
WORKDIR /netsplit
COPY package.json package-lock.json ./
RUN npm ci --ignore-scripts --no-fund --no-audit
COPY client client
COPY shared shared
COPY server server
COPY scripts scripts
COPY tsconfig.json vite.config.ts rolldown.config.ts ./
RUN npm run build && chmod +x lib/netsplit.js

FROM node:26-bookworm-slim
WORKDIR /netsplit
ENV NODE_ENV=production NETSPLIT_DATA=/data
COPY package.json package-lock.json ./
RUN npm ci --omit=dev --ignore-scripts --no-fund --no-audit && npm cache clean --force
COPY --from=build /netsplit/dist dist
COPY --from=build /netsplit/lib lib
RUN ln -s /netsplit/lib/netsplit.js /usr/local/bin/netsplit && mkdir /data && chown node /data
# Render's shell and file transfer need this directory.
RUN install -d -m 700 -o node -g node /home/node/.ssh
USER node
VOLUME /data
EXPOSE 2567
HEALTHCHECK --interval=5s --timeout=3s --start-period=20s CMD ["node", "-e", "fetch('http://127.0.0.1:' + (process.env.PORT ?? 2567) + '/readyz').then(({ ok }) => process.exit(ok ? 0 : 1), () => process.exit(1))"]
# The options are those of `npm start`. There is no shell in between, because SIGTERM has to reach the server.
CMD ["node", "--max-semi-space-size=8", "--no-parallel-scavenge", "--initial-old-space-size=512", "--heap-growing-percent=300", "--no-memory-reducer", "lib/netsplit.js", "serve"]
