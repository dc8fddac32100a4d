// The frame around the pages, and which of them the address names.
/** @import { Calls } from 'carillon' */
import { call, caller, canLogOut, logIn, logOut, may } from './api.js';
import { acl } from './pages/acl.js';
import { audit } from './pages/audit.js';
import { bans } from './pages/bans.js';
import { changes } from './pages/changes.js';
import { client } from './pages/client.js';
import { clients } from './pages/clients.js';
import { connector } from './pages/connector.js';
import { deadLetters } from './pages/dead-letters.js';
import { delayed } from './pages/delayed.js';
import { denials } from './pages/denials.js';
import { explain } from './pages/explain.js';
import { groups } from './pages/groups.js';
import { listeners } from './pages/listeners.js';
import { login } from './pages/login.js';
import { overview } from './pages/overview.js';
import { revocations } from './pages/revocations.js';
import { runbook } from './pages/runbook.js';
import { sinks } from './pages/sinks.js';
import { streamHistory, streams } from './pages/streams.js';
import { tokens } from './pages/tokens.js';
import { topics } from './pages/topics.js';
import { trace } from './pages/trace.js';
import { userImport } from './pages/user-import.js';
import { users } from './pages/users.js';
import { workQueues } from './pages/work-queues.js';
import { ask } from './parts/dialog.js';
import { html, render } from './toolkit.js';
import { View } from './view.js';

/** @typedef {{ path: string, title: string, open: (view: View) => void, needs?: keyof Calls, below?: string }} Page */

/** @type {Page} */
const HOME = { path: '', title: 'Overview', open: overview };

/** @type {Page} */
const LOGIN = { path: 'login', title: 'Log in', open: (view) => login(view, navigate) };

/** @type {Page[]} */
const PAGES = [
  HOME,
  { path: 'runbook', title: 'Runbook', open: runbook, below: HOME.path },
  { path: 'clients', title: 'Clients', open: clients },
  { path: 'client', title: 'Client', open: client, below: 'clients' },
  { path: 'topics', title: 'Topics', open: topics },
  { path: 'delayed', title: 'Delayed messages', open: delayed, below: 'topics' },
  { path: 'work-queues', title: 'Work queues', open: workQueues, below: 'topics' },
  { path: 'work-queue', title: 'Work queue', open: (view) => connector(view, 'WorkQueue'), below: 'topics' },
  { path: 'streams', title: 'Streams', open: streams, below: 'topics' },
  { path: 'stream', title: 'Stream', open: (view) => connector(view, 'Stream'), below: 'topics' },
  { path: 'history', title: 'History', open: streamHistory, below: 'topics' },
  { path: 'explain', title: 'Explain', open: explain },
  { path: 'trace', title: 'Trace', open: trace, needs: 'DiagnosisService/Trace' },
  { path: 'sinks', title: 'Sinks and bridges', open: sinks },
  { path: 'dead-letters', title: 'Dead letters', open: deadLetters, below: 'sinks' },
  { path: 'sink', title: 'Sink', open: (view) => connector(view, 'Sink'), below: 'sinks' },
  { path: 'bridge', title: 'Bridge', open: (view) => connector(view, 'Bridge'), below: 'sinks' },
  { path: 'users', title: 'Users', open: users },
  { path: 'groups', title: 'Groups', open: groups, below: 'users' },
  { path: 'revocations', title: 'Revoked users', open: revocations, below: 'users' },
  { path: 'changes', title: 'Undo changes', open: changes, needs: 'HistoryService/ListChanges', below: 'users' },
  { path: 'user-import', title: 'Import users', open: userImport, needs: 'UserService/ImportUsers', below: 'users' },
  { path: 'acl', title: 'ACL', open: acl },
  { path: 'denials', title: 'Denials', open: denials },
  { path: 'bans', title: 'Bans', open: bans },
  { path: 'tokens', title: 'Tokens', open: tokens, needs: 'TokenService/ListTokens' },
  { path: 'listeners', title: 'Listeners', open: listeners },
  { path: 'audit', title: 'Audit', open: audit, needs: 'InspectionService/ListAuditEvents' },
];

const THEME = 'carillon.theme';

/** @type {View | undefined} */
let shown;

function navigate() {
  const [, path, query] = /^#?\/?([^?]*)\??(.*)$/s.exec(location.hash) ?? [];
  const pages = caller ? PAGES.filter((each) => !each.needs || may(each.needs)) : [];
  const page = pages.find((each) => each.path === path) ?? (caller ? HOME : LOGIN);
  const first = !shown;
  shown?.close();
  for (const dialog of document.querySelectorAll('dialog')) dialog.close();
  shown = new View(new URLSearchParams(query), page === LOGIN ? () => {} : leave);
  document.title = `${page.title} · Carillon`;
  render(frame(pages, page, shown), document.body);
  page.open(shown);
  // Screen readers then begin at the new page.
  if (!first) document.querySelector('main')?.focus({ preventScroll: true });
  scrollTo(0, 0);
}

function leave() {
  logOut();
  navigate();
}

const mayLeave = async () =>
  !shown?.hasUnsaved() || ask('Discard', 'This page has unsaved changes. Discard them?', [], async () => true);

/** @param {HashChangeEvent} event */
async function addressChanged({ oldURL, newURL }) {
  if (shown?.hasUnsaved()) {
    // The event can't be cancelled, so the address is put back until the user decides.
    history.replaceState(null, '', oldURL);
    if (!(await mayLeave())) return;
    history.replaceState(null, '', newURL);
  }
  navigate();
}

function switchTheme() {
  const root = document.documentElement;
  const system = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';
  root.dataset.theme = (root.dataset.theme || system) === 'dark' ? 'light' : 'dark';
  localStorage.setItem(THEME, root.dataset.theme);
}

/**
 * @param {Page[]} pages
 * @param {Page} page
 * @param {View} view
 */
function frame(pages, page, view) {
  const links = pages
    .filter((each) => each.below === undefined)
    .map((each) => {
      const current = each.path === (page.below ?? page.path);
      return html`<a href="#/${each.path}" aria-current=${current ? 'page' : 'false'}>${each.title}</a>`;
    });
  return html`<header>
      <span class="brand"><img src="icon.svg" alt="" width="24" height="24">Carillon</span>
      <nav aria-label="Pages">${links}</nav>
      <div class="row">
        ${caller ? html`<span class="quiet"><bdi>${caller.name}</bdi> (${caller.role})</span>` : ''}
        <button type="button" @click=${switchTheme}>Theme</button>
        ${caller && canLogOut() ? html`<button type="button" @click=${async () => (await mayLeave()) && call('LoginService/LogOut').then(leave, leave)}>Log out</button>` : ''}
      </div>
    </header>
    <main tabindex="-1">${view.element}</main>`;
}

document.documentElement.dataset.theme = localStorage.getItem(THEME) ?? '';
// A node that is briefly unavailable must not cost the login.
await logIn().catch((error) => error.code === 'UNAUTHENTICATED' && logOut());
addEventListener('hashchange', addressChanged);
addEventListener('beforeunload', (event) => shown?.hasUnsaved() && event.preventDefault());
navigate();
