// Renders TeX as MathML with Temml, which builds elements and parses no HTML. Import this module on demand.

import temml from 'temml'
import { parseFormula } from '#shared/lesson/markup/formulas.ts'
import 'temml/dist/Temml-Local.css'

/** Macros let a short formula grow exponentially, and labels and references would add ids and links to the page. */
const REFUSED_COMMAND = /\\(?:[gex]?def|(?:future)?let|(?:new|renew|provide)command|label|(?:eq)?ref)(?![a-zA-Z])/
/** The largest space or rule that a formula may ask for, in em and in pt. */
const SIZE_MAX: [number, number] = [10, 100]

/** Renders a formula, which is given with its delimiters. Returns null if it is invalid or refused. */
export function renderFormula(formula: string): HTMLElement | null {
  const { tex, isDisplay } = parseFormula(formula)
  if (REFUSED_COMMAND.test(tex)) return null
  const element = document.createElement('span')
  if (isDisplay) Object.assign(element, { className: 'markdown-formula', tabIndex: 0 })
  try {
    temml.render(tex, element, { displayMode: isDisplay, wrap: 'tex', throwOnError: true, maxSize: SIZE_MAX })
    return element
  } catch {
    return null
  }
}
