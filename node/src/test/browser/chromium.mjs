import { chromium } from 'playwright-core';

/** Starts the installed Chromium, without its own ways to the network. */
export const launch = (executablePath) =>
  chromium.launch({
    executablePath,
    timeout: 0, // whoever started this has a deadline
    args: [
      '--headless',
      '--no-sandbox',
      '--disable-gpu',
      '--disable-quic',
      '--no-first-run',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
    ],
  });
