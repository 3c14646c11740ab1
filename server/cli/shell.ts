import { COMMAND } from '../infra/invocation.ts'

/**
 * Quotes a shell argument if necessary. Prefers double quotes, which every shell supports, and uses single quotes where
 * those are not enough. A leading dash gets a `./` prefix, so that a file name is not read as an option.
 */
export function quoteForShell(text: string): string {
  const argument = text.startsWith('-') ? `./${text}` : text
  if (/^[\w./:@+=,-]+$/.test(argument)) return argument
  return /["$`!]|\\(?:\\|$)/.test(argument) ? `'${argument.replaceAll("'", String.raw`'\''`)}'` : `"${argument}"`
}

/** Returns a line that says where a recording was written and how to replay it. */
export function recordingLine(file: string): string {
  return `The recording is in ${file}. Watch it at /replay/, or: ${COMMAND} replay ${quoteForShell(file)}`
}
