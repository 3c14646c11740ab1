// Records all text that a page shows or offers to a screen reader, however briefly.

import type { BrowserContext, Page } from 'playwright-core'

declare global {
  /** Each text since the last call of `takeTexts`, with the element in which it appeared. */
  var recordedTexts: Map<string, string>
}

/** Runs in every frame before the app. */
function startRecording(ignored: string): void {
  const attributes = [
    'alt',
    'aria-description',
    'aria-label',
    'aria-roledescription',
    'aria-valuetext',
    'label',
    'placeholder',
    'title',
  ]
  globalThis.recordedTexts = new Map()

  function record(node: Node): void {
    const element = node instanceof Element ? node : node.parentElement
    // Before its scripts run, a page has an English title, and a notice in all languages.
    if (element === null || element.closest(`head, script, style, noscript, .not-running, ${ignored}`)) return
    const place = `${element.localName} in .${element.closest('[class]')?.classList[0]}`
    const texts = node instanceof Text ? [node.data] : attributes.map(name => element.getAttribute(name))
    for (const text of texts) if (text) recordedTexts.set(text, place)
    node.childNodes.forEach(record)
  }
  new MutationObserver(changes => {
    for (const { type, target, addedNodes } of changes)
      for (const node of type === 'childList' ? addedNodes : [target]) record(node)
  }).observe(document, { subtree: true, childList: true, characterData: true, attributeFilter: attributes })

  for (const { prototype } of [CanvasRenderingContext2D, OffscreenCanvasRenderingContext2D])
    for (const method of ['fillText', 'strokeText'] as const) {
      const draw = prototype[method]
      prototype[method] = function (text, ...position) {
        recordedTexts.set(text, 'canvas')
        draw.call(this, text, ...position)
      }
    }
}

/** Records the text of HTML, SVG, attributes and canvases in every page, except within the selector `ignored`. */
export async function recordTexts(context: BrowserContext, ignored: string): Promise<void> {
  await context.addInitScript(startRecording, ignored)
}

/** Waits until the page has drawn text on a canvas since the last call of `takeTexts`. */
export async function waitForCanvasText(page: Page): Promise<void> {
  await page.waitForFunction(() => [...recordedTexts.values()].includes('canvas'), null, { polling: 50 })
}

/** Returns the titles of a page and its frames, and the texts that have appeared in them since the last call. */
export async function takeTexts(page: Page): Promise<{ text: string; place: string }[]> {
  const byFrame = page.frames().map(frame =>
    frame.evaluate(() => {
      const texts = [...recordedTexts.set(document.title, 'title')]
      recordedTexts.clear()
      return texts
    }),
  )
  return (await Promise.all(byFrame)).flat().map(([text, place]) => ({ text, place }))
}
