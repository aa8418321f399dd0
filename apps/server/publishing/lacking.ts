// Tells the readers of the public view, and the server's operator, about documents that cannot be public yet.
import { type Lacking, lackingText } from '#pipeline/public/missing.ts';
import type { App } from '../app.ts';
import { isPublicRequest } from '../auth/hook.ts';

export function addLacking(app: App, lacking: () => Lacking): void {
  let logged = '';
  app.addHook('onSend', (request, reply, payload, done) => {
    if (request.accessKey && request.routeOptions.config.hasPublicView && isPublicRequest(request)) {
      const text = lackingText(lacking());
      if (text !== '') reply.header('minutebook-warning', text);
      if (text !== '' && text !== logged) request.log.warn(text);
      logged = text;
    }
    done(null, payload);
  });
}
