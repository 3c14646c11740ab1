// Finds user-facing text in pages that does not come from a translation catalogue.
import { parseSync } from 'vite'
import type { SourceFile } from './sources.ts'

/** Attributes and properties whose values are displayed or read aloud. */
const USER_FACING_PROPS = new Set([
  'label',
  'title',
  'aria-label',
  'aria-valuetext',
  'placeholder',
  'alt',
  'refusal',
  'disabledReason',
  'note',
  'text',
  'labels',
  'buttonLabel',
  'emptyText',
  'errorText',
  'statusText',
  'showText',
  'consequence',
  'reason',
  'closeLabel',
  'witnessLabel',
  'description',
])
/** Names and units, which are the same in every language. */
const LANGUAGE_NEUTRAL = new Set(['Netsplit', 'net', 'split', 'ms', 'p99'])
/** The path of a URL, which a `text` prop may hold for copying. */
const URL_PATH = /^\/[a-z]+#?$/
const needsTranslation = (text: string): boolean =>
  !URL_PATH.test(text) && (text.match(/\p{L}[\p{L}\d]+/gu) ?? []).some(token => !LANGUAGE_NEUTRAL.has(token))

interface AstNode {
  type: string
  start: number
  [field: string]: unknown
}
const isNode = (value: unknown): value is AstNode =>
  typeof value === 'object' && value !== null && 'type' in value && 'start' in value

/**
 * Returns the literal text that an expression can evaluate to, following conditionals, concatenations and templates.
 */
function literalTexts(value: unknown): { offset: number; text: string }[] {
  if (!isNode(value)) return []
  switch (value.type) {
    case 'Literal':
      return typeof value['value'] === 'string' ? [{ offset: value.start, text: value['value'] }] : []
    case 'TemplateLiteral':
      return (value['quasis'] as { start: number; value: { raw: string } }[]).map(part => ({
        offset: part.start,
        text: part.value.raw,
      }))
    case 'ConditionalExpression':
      return [...literalTexts(value['consequent']), ...literalTexts(value['alternate'])]
    case 'LogicalExpression':
    case 'BinaryExpression':
      return value['operator'] === '+' || value.type === 'LogicalExpression'
        ? [...literalTexts(value['left']), ...literalTexts(value['right'])]
        : []
    case 'JSXExpressionContainer':
    case 'ParenthesizedExpression':
      return literalTexts(value['expression'])
    default:
      return []
  }
}

function userFacingTexts(node: AstNode): { offset: number; text: string }[] {
  if (node.type === 'JSXText') return [{ offset: node.start, text: String(node['value']) }]
  if (node.type === 'JSXElement' || node.type === 'JSXFragment')
    return (node['children'] as AstNode[]).flatMap(child =>
      child.type === 'JSXExpressionContainer' ? literalTexts(child) : [],
    )
  if (node.type === 'JSXAttribute')
    return USER_FACING_PROPS.has(String((node['name'] as AstNode)['name'])) ? literalTexts(node['value']) : []
  if (node.type === 'Property')
    return USER_FACING_PROPS.has(String((node['key'] as AstNode)['name'])) ? literalTexts(node['value']) : []
  return []
}

/** Lists the hard-coded user-facing text in a file. The style guide is exempt, because it only shows samples. */
export function findUntranslatedText({ path, text }: SourceFile): string[] {
  if (!/^client\/(?!pages\/styleguide\/).*\.tsx$/.test(path)) return []
  const problems: string[] = []
  const visit = (value: unknown): void => {
    if (Array.isArray(value)) {
      value.forEach(visit)
      return
    }
    if (!isNode(value)) return
    for (const { offset, text: literal } of userFacingTexts(value))
      if (needsTranslation(literal))
        problems.push(`${path}:${text.slice(0, offset).split('\n').length} says "${literal.trim()}"`)
    for (const part of Object.values(value)) visit(part)
  }
  visit(parseSync(path, text).program)
  return [...new Set(problems)]
}
