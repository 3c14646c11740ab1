// Some static hosts redirect `solo.html?seed=7` to `solo`, and drop the query. Browsers keep the fragment across a
// redirect, so every URL of the static site repeats its query there: `sheet.html?handed#above?handed`. The boot script
// restores the query before a page reads it.

/** The frames of the demo class are left out: no host sees their URLs, whose fragments hold keys. */
const isEnabled = (): boolean =>
  typeof document !== 'undefined' &&
  document.querySelector('meta[name="static-site"]') !== null &&
  !('dialDemoClass' in window)

/** Returns a URL, a path or a fragment without the copy of its query. */
export const withoutQueryCopy = (url: string): string => url.replace(/(#[^?]*)\?.*/, '$1').replace(/#$/, '')

/** On the static site, returns a URL or path with a current copy of its query. Elsewhere, returns it unchanged. */
export function withQueryCopy(url: string): string {
  if (!isEnabled()) return url
  const plain = withoutQueryCopy(url)
  const query = /^[^#?]*(\?[^#]+)/.exec(plain)?.[1]
  return query === undefined ? plain : `${plain}${plain.includes('#') ? '' : '#'}${query}`
}

/** Returns this page's fragment, with its `#` and without the copy of the query. */
export const currentFragment = (): string => withoutQueryCopy(location.hash)

/** Adds the parameters that only the copy has to this page's query, and renews the copy. Returns whether any were. */
export function restoreQuery(): boolean {
  if (!isEnabled()) return false
  const url = new URL(location.href)
  new URLSearchParams(/\?.*/.exec(url.hash)?.[0]).forEach((value, name) => {
    if (!url.searchParams.has(name)) url.searchParams.set(name, value)
  })
  const isChanged = url.search !== location.search
  history.replaceState(history.state, '', withQueryCopy(url.href))
  return isChanged
}
