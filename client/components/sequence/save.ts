// Saves a figure as a file that needs nothing from the page: its styles become attributes, and the font is embedded.

import fontUrl from '@fontsource-variable/atkinson-hyperlegible-next/files/atkinson-hyperlegible-next-latin-wght-normal.woff2?url'
import { fail } from '#shared/sim/model/assert.ts'
import { saveFile } from '../../link/storage/save-file.ts'

const SVG_TYPE = 'image/svg+xml'
const PNG_WIDTH_PX = 2_560
const SHAPE_PROPERTIES = [
  'fill',
  'fill-opacity',
  'opacity',
  'stroke',
  'stroke-width',
  'stroke-dasharray',
  'stroke-linecap',
  'stroke-linejoin',
]
const TEXT_PROPERTIES = [...SHAPE_PROPERTIES, 'font-family', 'font-weight', 'text-anchor', 'unicode-bidi']

/** Returns no rule if the font cannot be loaded. The file then uses the viewer's sans-serif. */
async function loadFontRule(): Promise<string> {
  const response = await fetch(fontUrl).catch(() => null)
  if (response?.ok !== true) return ''
  const data = btoa(
    Array.from(new Uint8Array(await response.arrayBuffer()), byte => String.fromCharCode(byte)).join(''),
  )
  return `@font-face{font-family:'Atkinson Hyperlegible Next Variable';font-weight:200 800;src:url(data:font/woff2;base64,${data})}`
}

async function serialize(svg: SVGSVGElement): Promise<string> {
  const copy = document.importNode(svg, true)
  copy.removeAttribute('aria-hidden')
  const originals = svg.querySelectorAll(':not(g, pattern)')
  for (const [index, element] of copy.querySelectorAll(':not(g, pattern)').entries()) {
    const style = getComputedStyle(originals.item(index))
    const isText = element instanceof SVGTextElement
    for (const name of isText ? TEXT_PROPERTIES : SHAPE_PROPERTIES)
      if (!element.hasAttribute(name)) element.setAttribute(name, style.getPropertyValue(name))
    // Not every program knows `paint-order`, so a text's halo becomes a copy behind it.
    if (isText && style.stroke !== 'none') {
      element.before(element.cloneNode(true))
      element.removeAttribute('stroke')
    }
  }
  // The rule is added as text, because the page's content security policy forbids a style element.
  return new XMLSerializer().serializeToString(copy).replace('>', `><style>${await loadFontRule()}</style>`)
}

async function rasterize(source: string): Promise<Blob> {
  const image = new Image()
  image.src = `data:${SVG_TYPE},${encodeURIComponent(source)}`
  await image.decode()
  const canvas = new OffscreenCanvas(PNG_WIDTH_PX, Math.round((PNG_WIDTH_PX * image.height) / image.width))
  const context = canvas.getContext('2d') ?? fail('the browser has no canvas')
  context.drawImage(image, 0, 0, canvas.width, canvas.height)
  return canvas.convertToBlob()
}

/** Downloads the `svg` of a `SequenceFigure` as it is shown, in the page's theme. `name` has no extension. */
export async function saveFigure(svg: SVGSVGElement, format: 'svg' | 'png', name: string): Promise<void> {
  const source = await serialize(svg)
  if (format === 'svg') saveFile(`${name}.svg`, [source], SVG_TYPE)
  else saveFile(`${name}.png`, [await rasterize(source)], 'image/png')
}
