// Runs the scenario on pages in headless Chromium, with each protocol version after the other, and
// prints a line of JSON for each: its result. What else it prints says how far it is.
// node run.mjs CHROMIUM PAGE_URL BROKER_URL TOPIC CLIENT_ID PROTOCOL_VERSION...
import { launch } from './chromium.mjs';

const [executablePath, page, broker, topic, clientId, ...versions] = process.argv.slice(2);
const browser = await launch(executablePath);
try {
  console.log('the browser runs');
  for (const version of versions) {
    const tab = await browser.newPage();
    tab.on('pageerror', (error) => console.log(String(error)));
    tab.on('console', (message) => console.log(message.text()));
    // Chromium aborts its own requests whenever another test adds a network interface.
    await tab.route('**/*.js', async (route) => route.fulfill({ response: await route.fetch() }));
    await tab.goto(page);
    console.log('the page is there');
    const result = await tab.evaluate(
      ([url, t, id, v]) => scenario(url, t, id, v),
      [broker, `${topic}/${version}`, `${clientId}-${version}`, Number(version)],
    );
    console.log(JSON.stringify(result));
    await tab.close();
  }
} finally {
  await browser.close();
}
