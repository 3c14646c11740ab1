// Every export is computed from the recorded facts and adds nothing to them. If the target tool needs information that
// a round does not have, the format returns an error with the reason. A guess could change a checker's verdict.

import { elleFormat } from './elle.ts'
import type { ExportFormat } from './format.ts'
import { jepsenFormat } from './jepsen.ts'
import { factsFormat, jsonFormat } from './json.ts'
import { shivizFormat } from './shiviz.ts'

/** All export formats, by the name that `--format` takes. */
export const exportFormats = {
  jepsen: jepsenFormat,
  elle: elleFormat,
  shiviz: shivizFormat,
  json: jsonFormat,
  facts: factsFormat,
} as const satisfies Record<string, ExportFormat>
export type ExportFormatName = keyof typeof exportFormats
