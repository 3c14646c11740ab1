// Runs first in the start page of the static site. Some hosts redirect `/netsplit/` to `/netsplit`. There the page's
// relative URLs would lead out of the site's folder, and the service worker could not control the page. It therefore
// moves to its copy inside the folder, `start-page.html`, which shows the folder's address.

import { restoreQuery } from '../boot/query-copy.ts'

// The host may drop the query again, so the fragment needs a copy.
restoreQuery()
const url = new URL(location.href)
const name = url.pathname.replace(/.*\/|\.html$/g, '')

if (name === 'start-page') history.replaceState(history.state, '', `./${url.search}${url.hash}`)
else if (name !== '' && name !== 'index') {
  url.pathname += '/start-page.html'
  // The page's other scripts would report its files as missing.
  stop()
  location.replace(url)
}
