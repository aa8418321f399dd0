// Compiles dist/ before the tests, so that end-to-end tests run what users install and never a stale build.
export { bundle as setup } from '../scripts/bundle.ts';
