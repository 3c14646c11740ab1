import { options } from 'preact'
import type { VNode } from 'preact'

/** Blocks that hold sentences. Translators copy and reorder what stands in a line, and leave blocks where they are. */
const PROSE = new Set(['p', 'h1', 'h2', 'h3', 'h4', 'li', 'dt', 'dd', 'blockquote', 'figcaption'])

interface Props {
  children?: unknown
  class?: string
  translate?: boolean
  textContent?: string
}

/** Sets the text of a block that holds nothing else as a whole, which drops whatever a translator made of the last. */
function offer({ type, props }: VNode<Props>): void {
  if (typeof type !== 'string' || !PROSE.has(type)) return
  // Codes and addresses are no sentences.
  if (props.translate !== undefined || props.class?.includes('mono') === true) return
  const parts = [props.children].flat()
  if (!parts.every(part => typeof part === 'string' || typeof part === 'number')) return
  Object.assign(props, { children: undefined, textContent: parts.join(''), translate: true })
}

/**
 * Keeps a page true while the browser translates it. A translator puts nodes of its own in place of ours, and Preact
 * goes on writing into those that are no longer shown: "1 of 3 votes" would stay when five have come. So the page is
 * kept out of translation, and its plain paragraphs are let in again (HTML, "the translate attribute"). Any other
 * block may say `translate` itself, with a `key` that changes whenever its words do.
 */
export function guardTranslation(root: HTMLElement): void {
  root.setAttribute('translate', 'no')
  const before = options.vnode?.bind(options)
  options.vnode = node => {
    offer(node)
    before?.(node)
  }
}
