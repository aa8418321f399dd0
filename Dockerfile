# The image for `minutebook serve`, `minutebook work` and every other command.
#
#   docker build -t minutebook .
#   docker run --rm --read-only --tmpfs /tmp -v "$PWD:/in:ro" minutebook extract /in/minutes.pdf
#
# With --build-arg LIBREOFFICE=yes, it also reads .doc, .rtf and .odt files. See SECURITY.md.
#
# A test keeps the Node.js version equal to the ZIP file's.
FROM node:26.15.1-bookworm-slim AS build
WORKDIR /app
COPY package.json package-lock.json tsconfig.json ./
RUN npm ci --ignore-scripts --no-audit --no-fund
COPY index.ts ./
COPY bin ./bin
COPY scripts ./scripts
COPY schemas ./schemas
COPY models ./models
COPY languages ./languages
COPY extractors ./extractors
COPY pipeline ./pipeline
COPY sources ./sources
COPY catalogue ./catalogue
COPY exports ./exports
COPY evaluation ./evaluation
COPY learning ./learning
COPY assist ./assist
COPY operations ./operations
COPY apps ./apps
# The native ONNX Runtime is kept, without the libraries of other systems.
RUN node scripts/bundle.ts && mv node_modules/onnxruntime-node /tmp/ \
  && rm -rf /tmp/onnxruntime-node/bin/*/darwin /tmp/onnxruntime-node/bin/*/win32 \
  && npm prune --omit=dev --ignore-scripts --no-audit --no-fund \
  && rm -rf node_modules/onnxruntime-node \
  && mv /tmp/onnxruntime-node node_modules/

FROM node:26.15.1-bookworm-slim
ENV NODE_ENV=production TMPDIR=/scratch
# The sandbox tools unshare, setpriv and prlimit are in the base image (util-linux).
# Temporary files go to /scratch, the only place that is written. A new volume at /ocr-models gets that folder's owner.
RUN mkdir /scratch /ocr-models && chown node:node /scratch /ocr-models \
  && rm -rf /usr/local/lib/node_modules/npm /usr/local/lib/node_modules/corepack \
     /usr/local/bin/npm /usr/local/bin/npx /usr/local/bin/corepack /opt/yarn-* /usr/local/bin/yarn /usr/local/bin/yarnpkg
ARG LIBREOFFICE=no
RUN case "$LIBREOFFICE" in \
    yes) apt-get update && apt-get install -y --no-install-recommends libreoffice-writer && rm -rf /var/lib/apt/lists/* ;; \
    no) ;; \
    *) echo 'LIBREOFFICE must be yes or no.' >&2 && exit 1 ;; \
  esac
WORKDIR /app
COPY --from=build /app/node_modules ./node_modules
COPY --from=build /app/dist ./dist
COPY package.json ./
COPY bin ./bin
COPY docs ./docs
COPY models ./models
COPY fixtures/golden ./fixtures/golden
COPY fixtures/minute-book/export ./fixtures/minute-book/export
VOLUME /scratch
USER node
EXPOSE 8080
ENTRYPOINT ["node", "/app/bin/minutebook.mjs"]
CMD ["--help"]
