// Saves a figure as a file that needs nothing from the page: its styles become attributes, and the font is embedded.

import fontUrl from '@fontsource-variable/atkinson-hyperlegible-next/files/atkinson-hyperlegible-next-latin-wght-normal.woff2?url'
import { fail } from '#shared/sim/model/assert.ts'
import type { StoryStep } from '#shared/sim/model/view/story.ts'
import { texts } from '#text/sequence'
import { saveFile } from '../../storage/save-file.ts'

const SVG_TYPE = 'image/svg+xml'
const PNG_WIDTH_PX = 2_560
/** The caption's type size, as a share of the figure's width. */
const CAPTION_SIZE = 1 / 48
const CAPTION_LEADING = 1.4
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

/** Breaks a text into lines that fit a width in a CSS font. */
function wrap(text: string, font: string, width: number): string[] {
  const context = new OffscreenCanvas(1, 1).getContext('2d') ?? fail('the browser has no canvas')
  context.font = font
  const lines: string[] = []
  for (const word of text.split(' ')) {
    const fits = lines.length > 0 && context.measureText(`${lines.at(-1)} ${word}`).width <= width
    lines.push(fits ? `${lines.pop()} ${word}` : word)
  }
  return lines
}

/** Extends the copy of a figure upwards, and writes a step's heading and sentence there. */
function addCaption(copy: SVGSVGElement, { color, fontFamily }: CSSStyleDeclaration, step: StoryStep): void {
  const setAttributes = (element: Element | null, attributes: object): void => {
    for (const [name, value] of Object.entries(attributes)) element?.setAttribute(name, String(value))
  }
  const { width, height } = copy.viewBox.baseVal
  const size = width * CAPTION_SIZE
  const linesOf = (text: string, weight: number) =>
    wrap(text, `${weight} ${size}px ${fontFamily}`, width - 2 * size).map(line => ({ line, weight }))
  const lines = [
    ...linesOf(step.kind === 'what-if' ? `${step.heading} (${texts.notWhatHappened})` : step.heading, 700),
    ...linesOf(step.sentence.replaceAll('**', ''), 400),
  ]
  const top = -(lines.length + 1) * size * CAPTION_LEADING
  for (const [index, { line, weight }] of lines.entries()) {
    const text = copy.appendChild(document.createElementNS(copy.namespaceURI, 'text'))
    const y = top + (index + 1) * size * CAPTION_LEADING
    setAttributes(text, {
      x: size,
      y,
      fill: color,
      'font-family': fontFamily,
      'font-size': size,
      'font-weight': weight,
    })
    text.textContent = line
  }
  setAttributes(copy.querySelector('.seq-paper'), { y: top, height: height - top })
  setAttributes(copy, {
    viewBox: `0 ${top} ${width} ${height - top}`,
    height: Math.round((copy.width.baseVal.value * (height - top)) / width),
  })
}

async function serialize(svg: SVGSVGElement, step: StoryStep | undefined): Promise<string> {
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
  if (step !== undefined) addCaption(copy, getComputedStyle(svg), step)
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

/**
 * Downloads a figure in the colours that it has in the page. A `SequenceFigure` can stand under the sentence of its
 * story's `step`. `name` has no extension.
 */
export async function saveFigure(
  svg: SVGSVGElement,
  format: 'svg' | 'png',
  name: string,
  step?: StoryStep,
): Promise<void> {
  const source = await serialize(svg, step)
  if (format === 'svg') saveFile(`${name}.svg`, [source], SVG_TYPE)
  else saveFile(`${name}.png`, [await rasterize(source)], 'image/png')
}
