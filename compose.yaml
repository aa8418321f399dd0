# A cluster on one machine: queue, store, one server, workers.
#
#   1. Secrets: write REDIS_PASSWORD, S3_ACCESS_KEY and S3_SECRET_KEY into .env (long, random, letters and digits).
#   2. Image:   docker build -t minutebook .
#   3. Keys:    docker run --rm minutebook serve --new-key read,write >> api-keys.txt
#              (the key itself is shown on the terminal, once; the file holds its hash, and the container must be able to read it)
#   4. Models:  docker compose run --rm --no-deps api download-ocr-models
#              (optional: scans are read much better with them. Or set OCR_MODELS in .env to a folder that has them, such as ./ocr-models)
#   5. Start:   docker compose up -d                  more workers: WORKERS=8 docker compose up -d
#   6. Use:     curl -H "Authorization: Bearer <key>" -F files=@minutes.pdf http://127.0.0.1:8080/v1/documents
#   7. Read:    s3://dataset has each public meeting as JSON. A container on the network minutebook_inside finds it at
#              http://s3:7070. Uploads need an answer to be public: see MINUTEBOOK_PUBLICATION below.
#
# Only the server is exposed, and only on localhost. Add a TLS proxy for remote clients.
name: minutebook

x-minutebook: &minutebook
  image: minutebook
  build: .
  restart: unless-stopped
  init: true
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  # On shutdown, active uploads get 12 seconds and active documents 25.
  stop_grace_period: 35s
  depends_on:
    redis: { condition: service_healthy }
    s3: { condition: service_healthy }

x-services: &services
  MINUTEBOOK_REDIS_URL: redis://:${REDIS_PASSWORD:?set it in .env}@redis:6379
  MINUTEBOOK_OCR_MODELS: /ocr-models
  MINUTEBOOK_S3_ENDPOINT: http://s3:7070
  MINUTEBOOK_S3_ACCESS_KEY: ${S3_ACCESS_KEY:?set it in .env}
  MINUTEBOOK_S3_SECRET_KEY: ${S3_SECRET_KEY:?set it in .env}

services:
  redis:
    image: valkey/valkey:9.1.5-alpine
    restart: unless-stopped
    # Jobs are never evicted (noeviction), and survive a restart (append-only file, at most a second is lost; a sweep
    # finds the rest). The image's entrypoint gives /data to the user valkey and drops root, but only for a command
    # that starts with valkey-server, so it is called again.
    command:
      - sh
      - -c
      - >-
        exec docker-entrypoint.sh valkey-server --requirepass "$$REDIS_PASSWORD" --maxmemory-policy noeviction
        --appendonly yes --appendfsync everysec --save "" --dir /data
    environment:
      REDIS_PASSWORD: ${REDIS_PASSWORD:?set it in .env}
      REDISCLI_AUTH: ${REDIS_PASSWORD:?set it in .env}
    volumes: [redis:/data]
    read_only: true
    tmpfs: [/tmp]
    security_opt: ["no-new-privileges:true"]
    networks: [inside]
    stop_grace_period: 30s
    healthcheck:
      test: [CMD, valkey-cli, ping]
      interval: 5s
      timeout: 3s
      retries: 10

  s3:
    image: ghcr.io/versity/versitygw:v1.12.0
    restart: unless-stopped
    command: ["--port", ":7070", "--health", "/health", "--keep-alive", "--quiet", posix, /data]
    environment:
      ROOT_ACCESS_KEY: ${S3_ACCESS_KEY:?set it in .env}
      ROOT_SECRET_KEY: ${S3_SECRET_KEY:?set it in .env}
    volumes: [objects:/data]
    read_only: true
    tmpfs: [/tmp]
    security_opt: ["no-new-privileges:true"]
    networks: [inside]
    healthcheck:
      test: [CMD, wget, -q, -O, /dev/null, "http://127.0.0.1:7070/health"]
      interval: 5s
      timeout: 3s
      retries: 10

  api:
    <<: *minutebook
    command: [serve, --store, "s3://minutes", --dataset, "s3://dataset", --host, 0.0.0.0, --port, "8080"]
    environment:
      <<: *services
      MINUTEBOOK_API_KEYS_FILE: /run/secrets/api_keys
      # The answer for uploads that give none, such as by-wording. Set it in .env.
      MINUTEBOOK_PUBLICATION: ${MINUTEBOOK_PUBLICATION:-}
    secrets: [api_keys]
    # Only the server can reach the internet, so it downloads the OCR models for the workers.
    volumes: [/scratch, "${OCR_MODELS:-ocr-models}:/ocr-models"]
    ports: ["127.0.0.1:8080:8080"]
    networks: [inside, outside]
    # The catalogue and each kind of output have a process of their own.
    mem_limit: 2g
    pids_limit: 256
    healthcheck:
      test:
        - CMD
        - node
        - -e
        - "fetch('http://127.0.0.1:8080/healthz').then((answer) => process.exit(answer.ok ? 0 : 1), () => process.exit(1))"
      interval: 10s
      timeout: 5s
      start_period: 20s
      retries: 3

  worker:
    <<: *minutebook
    command: [work, --store, "s3://minutes", --jobs, "${JOBS_PER_WORKER:-1}"]
    environment: *services
    volumes: [/scratch, "${OCR_MODELS:-ocr-models}:/ocr-models:ro"]
    # No outside access, in case a PDF compromises a reader process.
    networks: [inside]
    # Each job needs a PDF reader, an OCR engine and the page models.
    mem_limit: 3g
    pids_limit: 256
    deploy:
      replicas: ${WORKERS:-2}

networks:
  inside:
    internal: true
  outside:

volumes:
  redis:
  objects:
  ocr-models:

secrets:
  api_keys:
    file: ./api-keys.txt
