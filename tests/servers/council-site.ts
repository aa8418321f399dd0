// Serves a council's site on loopback: a page of minutes, a page for each year, and files that a test can change.
import { hash } from 'node:crypto';
import { once } from 'node:events';
import http from 'node:http';
import type { AddressInfo } from 'node:net';
import { onTestFinished } from 'vitest';

interface Reply {
  readonly status?: number;
  readonly headers?: http.OutgoingHttpHeaders;
  readonly body?: string | Uint8Array;
}

interface SiteFile {
  readonly bytes: Uint8Array;
  readonly modified: string;
  readonly text: string;
  readonly row: string;
  isLinked: boolean;
}

export const sitePage = (title: string, content: string): string =>
  `<!doctype html><html lang="en"><title>${title}</title><nav><a href="/">Home</a> <a href="/news">News</a></nav>
  <main><h1>${title}</h1>${content}</main><footer><a href="/privacy.pdf">Privacy</a></footer></html>`;

/** The server stops when the test ends. */
export async function startCouncilSite() {
  const files = new Map<string, SiteFile>();
  const routes = new Map<string, Reply | http.RequestListener>();
  const requests: { method: string; path: string; status: number; headers: http.IncomingHttpHeaders }[] = [];
  const state = { sent: [] as string[], throttled: 0, retryAfter: 0, isDown: false, changes: 0 };

  function page(year: string | undefined): Reply {
    const linked = [...files].filter(([, { isLinked }]) => isLinked);
    const years = [...new Set([...files.keys()].map((path) => path.split('/')[0]))];
    if (year && !years.includes(year)) return { status: 404 };
    const rows = linked
      .filter(([path]) => path.startsWith(`${year}/`))
      .map(([path, { row, text }]) => `<tr><td>${row}</td><td><a href="/files/${path}">${text}</a></td></tr>`);
    const list = years.map((each) => `<li><a href="/minutes/${each}">${each}</a></li>`);
    const content = year ? `<table>${rows.join('')}</table>` : `<ul>${list.join('')}</ul>`;
    return { body: sitePage(`Minutes ${year ?? ''}`, content) };
  }

  function file(path: string, { method, headers }: http.IncomingMessage): Reply {
    const found = files.get(path);
    if (!found) return { status: 404 };
    const etag = /both|etag/.test(site.validators) && `"${hash('sha1', found.bytes)}"`;
    const modified = /both|date/.test(site.validators) && found.modified;
    const validators = { ...(etag && { etag }), ...(modified && { 'last-modified': modified }) };
    if (etag ? headers['if-none-match'] === etag : headers['if-modified-since'] === modified)
      return { status: 304, headers: validators };
    if (method === 'GET') state.sent.push(path);
    const content = { 'content-type': 'application/pdf', 'content-length': found.bytes.length };
    return { headers: { ...validators, ...content }, body: found.bytes };
  }

  function replyTo(request: http.IncomingMessage): Reply | http.RequestListener {
    const path = decodeURI(request.url ?? '');
    if (state.throttled-- > 0) return { status: 429, headers: { 'retry-after': `${state.retryAfter}` } };
    const route = routes.get(path) ?? routes.get(path.split('?')[0] ?? '');
    if (route) return route;
    if (path.startsWith('/files/')) return file(path.slice('/files/'.length).split('?')[0] ?? '', request);
    return /^\/minutes(?:[/?]|$)/.test(path) ? page(path.split('?')[0]?.split('/')[2]) : { status: 404 };
  }

  const server = http.createServer((request, response) => {
    if (state.isDown) return void request.socket.destroy();
    const reply = replyTo(request);
    if (typeof reply === 'function') reply(request, response);
    else response.writeHead(reply.status ?? 200, { 'content-type': 'text/html', ...reply.headers }).end(reply.body);
    const { method = '', url: path = '', headers } = request;
    requests.push({ method, path, status: response.statusCode, headers });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;

  const site = {
    origin,
    url: `${origin}/minutes`,
    validators: 'both' as 'both' | 'etag' | 'date' | 'none',
    requests,
    /** Adds or replaces a file such as `2024/march.pdf`, and returns its address. */
    put(path: string, bytes: Uint8Array, { text = 'Minutes', row = '' } = {}): string {
      const modified = new Date(Date.UTC(2024, 0, ++state.changes)).toUTCString();
      files.set(path, { bytes, modified, text, row, isLinked: true });
      return `${origin}/files/${path}`;
    },
    unlink: (path: string): void => void Object.assign(files.get(path) ?? {}, { isLinked: false }),
    /** The link stays. Null serves the file again. */
    fail(path: string, status: number | null): void {
      if (status === null) routes.delete(`/files/${path}`);
      else routes.set(`/files/${path}`, { status, body: sitePage('Error', '') });
    },
    route: (path: string, reply: Reply | http.RequestListener): void => void routes.set(path, reply),
    throttle: (throttled: number, retryAfter = 0): void => void Object.assign(state, { throttled, retryAfter }),
    outage: (isDown: boolean): void => void Object.assign(state, { isDown }),
    /** The files that were sent whole since the last call. */
    downloads: (): string[] => state.sent.splice(0),
  };
  return site;
}
