// Vite plugins for the HTML pages.

import { existsSync } from 'node:fs'
import { basename, join } from 'node:path'
import type { Plugin } from 'vite'
import { LANGUAGES, RIGHT_TO_LEFT_LANGUAGES } from '#text/languages'
import { textsIn } from '#text/not-running'
import type { NotRunningText } from '#text/not-running'

const directionOf = (language: string): string => (RIGHT_TO_LEFT_LANGUAGES.includes(language) ? ' dir="rtl"' : '')

/** Returns a paragraph for each language that has its own wording of a message. */
function renderParagraphs(key: keyof NotRunningText): string {
  const translations = Object.keys(LANGUAGES).map(lang => ({ lang, text: textsIn(lang)[key] }))
  return translations
    .filter(one => one === translations.find(({ text }) => text === one.text))
    .map(
      ({ lang, text }) =>
        `<p lang="${lang}"${directionOf(lang)}>${text.replaceAll(/[&<$]/g, sign => `&#${sign.charCodeAt(0)};`)}</p>`,
    )
    .join('')
}

/**
 * Inserts the fallback texts into every page. The app replaces them when it starts, and `client/style/base.css` shows
 * them only after a delay.
 */
export function injectFallbackTexts(): Plugin {
  return {
    name: 'inject-fallback-texts',
    transformIndexHtml: html =>
      html.replace(
        '<div id="app"></div>',
        `<noscript><div class="not-running">${renderParagraphs('noScript')}</div></noscript><div id="app"><div class="not-running is-late">${renderParagraphs('noFiles')}</div></div>`,
      ),
  }
}

/**
 * Mirrors the server's routes in development: `/play` is play.html, `/replay/<id>` is replay.html and `/ABC234` is the
 * start page.
 */
export function prettyPaths(): Plugin {
  return {
    name: 'pretty-paths',
    configureServer(dev) {
      dev.middlewares.use((request, _response, next) => {
        const [path = '/', query] = (request.url ?? '/').split('?')
        const page = path.split('/')[1] ?? ''
        // A path with a dot is a file, such as a module in client/solo/.
        const known = page !== '' && !path.includes('.') && existsSync(join(dev.config.root, `${basename(page)}.html`))
        const isCode = !known && /^\/[a-z0-9]{6}\/?$/i.test(path)
        if (known || isCode) request.url = `/${isCode ? 'index' : page}.html${query === undefined ? '' : `?${query}`}`
        next()
      })
    },
  }
}
