#!/usr/bin/env node
// Starts the compiled CLI. In a checkout, `npm ci` or `npm run build` compiles it.
import '../dist/launch.js';
