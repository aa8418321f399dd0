// Builds the review app once, because browser tests that run side by side share it.
export { bundleApp as setup } from '../../../scripts/bundle-app.ts';
