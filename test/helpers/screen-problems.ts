// What no page may do in any test: throw an error, show an error banner, or show a value or a key that was not put
// into words. The harnesses report these problems here, and test/tools/setup-file.ts fails the test.
import { readFileSync } from 'node:fs'
import { globSync } from 'tinyglobby'
import { REPO_ROOT } from './repo-root.ts'

/**
 * Calls `report` with each suspicious text that the document shows from now on, however briefly. Pass the texts to
 * `checkScreenText`. Returns a function that stops watching. It runs in the page, so it uses nothing outside itself.
 */
export function watchScreen(report: (text: string) => void): () => void {
  const attributes = ['aria-label', 'aria-valuetext', 'title', 'alt', 'placeholder']
  const seen = new Set<string>()
  const check = (text: string, element: Element | null): void => {
    if (seen.has(text) || element === null) return
    const isValue = /undefined|NaN|\[object |^Error banner/.test(text)
    if (!isValue && !/[a-z][A-Z]|\{\w|^[a-z]+(-[a-z]+)+$/.test(text)) return
    // Identifiers are expected in code.
    if (element.closest(isValue ? 'script, style' : 'script, style, noscript, code, pre, textarea') !== null) return
    seen.add(text)
    report(text)
  }
  const visit = (node: Node, isDeep: boolean): void => {
    if (node.nodeType === node.TEXT_NODE) check(node.nodeValue?.trim() ?? '', node.parentElement)
    if (!(node instanceof Element)) return
    if (node.matches('.trouble, .panel-error')) check(`Error banner: ${node.textContent}`, node)
    for (const name of attributes) check(node.getAttribute(name) ?? '', node)
    if (isDeep) for (const child of node.childNodes) visit(child, true)
  }
  const read = (changes: MutationRecord[]): void => {
    for (const { target, addedNodes } of changes) {
      visit(target, false)
      for (const node of addedNodes) visit(node, true)
    }
  }
  const observer = new MutationObserver(read)
  const changes = { subtree: true, childList: true, characterData: true, attributes: true, attributeFilter: attributes }
  observer.observe(document, changes)
  for (const node of document.childNodes) visit(node, true)
  return () => {
    read(observer.takeRecords())
    observer.disconnect()
  }
}

/** A word in camel case, or a text that is one hyphenated word. A code without a message is shown as it is. */
const KEY = /(?<=^|[\s“«"(])[a-z]{2,}([A-Z][a-z]+)+(?=[”»").,:]*(\s|$))|^[a-z]+(-[a-z]+)+$/g

let catalogueWords: Set<string> | undefined

/** Returns the words that messages use on purpose, such as `commitIndex`, without their arguments and cases. */
function readCatalogueWords(): Set<string> {
  const words = new Set<string>()
  for (const file of globSync('shared/i18n/locales/**/*.json', { cwd: REPO_ROOT, absolute: true }))
    JSON.parse(readFileSync(file, 'utf8'), (key, value: unknown) => {
      if (typeof value !== 'string' || key.startsWith('@')) return
      const sentence = value.replaceAll(/(?<=[,}] )\w+ \{|\{\w+[,}]/g, ' ')
      for (const word of sentence.match(/[\w-]+/g) ?? []) words.add(word)
    })
  return words
}

/** Returns what is wrong with a text on a screen, or null. */
function findTextProblem(text: string): string | null {
  if (text.startsWith('Error banner')) return text
  // A random token may contain "NaN".
  if (/undefined|(?<![\w-])-?NaN(?![\w-]{4})|\[object /.test(text)) return `Unformatted value: ${text}`
  const key =
    /\{[a-z]\w+(\}|, \w)/.exec(text)?.[0] ??
    text.match(KEY)?.find(word => !(catalogueWords ??= readCatalogueWords()).has(word))
  return key === undefined ? null : `Raw key "${key}": ${text}`
}

const problems: string[] = []
const allowed: RegExp[] = []

/** Makes the current test fail when it ends. Outside Vitest, it prints the problem and sets the exit status. */
export function reportProblem(problem: string): void {
  if (allowed.some(pattern => pattern.test(problem))) return
  problems.push(problem)
  console.error(problem)
  if (process.env['VITEST'] === undefined) process.exitCode = 1
}

/** Reports a text from `watchScreen` if something is wrong with it. */
export function checkScreenText(text: string): void {
  const problem = findTextProblem(text)
  if (problem !== null) reportProblem(problem)
}

/** Lets the rest of the current test provoke the matching problems. */
export function allowProblems(pattern: RegExp): void {
  allowed.push(pattern)
}

/** The problems of the current test so far. */
export const reportedProblems: readonly string[] = problems

/** Returns the problems of the current test, and forgets them and what was allowed. */
export function takeProblems(): string[] {
  allowed.length = 0
  return [...new Set(problems.splice(0))]
}
