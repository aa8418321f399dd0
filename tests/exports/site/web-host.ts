// A plain web host for a published site, which it serves below a sub-path.
import fastifyStatic from '@fastify/static';
import fastify from 'fastify';

export interface WebHost extends AsyncDisposable {
  /** With a final slash. */
  readonly url: string;
}

export async function hostSite(root: string): Promise<WebHost> {
  const server = fastify({ forceCloseConnections: true });
  await server.register(fastifyStatic, { root, prefix: '/town/minutes/' });
  const origin = await server.listen({ host: '127.0.0.1', port: 0 });
  return { url: `${origin}/town/minutes/`, [Symbol.asyncDispose]: () => server.close() };
}
