// The header that marks requests of the review app. Pages of other origins cannot set it, because CORS is off.
export const appHeader = 'x-minutebook-app';
