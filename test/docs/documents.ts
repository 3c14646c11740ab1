import { readFiles } from '../tidy/sources.ts'
import type { SourceFile } from '../tidy/sources.ts'

/** Every Markdown document of the project. */
export const documents = readFiles('*.md', '.github/*.md', 'docs/**/*.md')

/** Returns the text of a document. Throws if there is none at that path. */
export function documentAt(path: string): string {
  const found = documents.find(document => document.path === path)
  if (found === undefined) throw new Error(`${path} does not exist`)
  return found.text
}

const FENCED = /^ *```(\w*)\n([\s\S]*?)^ *```/gm

/** Lists the fenced code blocks of a document. */
export const codeBlocks = (text: string): { language: string; code: string }[] =>
  [...text.matchAll(FENCED)].map(([, language = '', code = '']) => ({ language, code }))

/** Returns a document without its fenced code blocks. */
export const prose = ({ text }: SourceFile): string => text.replaceAll(FENCED, '')

/** Lists the cells of every table row in a document. */
export const tableRows = (text: string): string[][] =>
  text
    .split('\n')
    .filter(line => line.startsWith('| '))
    .map(line => line.slice(2, -2).split(' | '))
