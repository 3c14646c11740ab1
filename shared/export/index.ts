// Every export is computed from the recorded facts and adds nothing to them. If the target tool needs information that
// a round does not have, the format returns an error with the reason. A guess could change a checker's verdict.

import { csv } from './csv.ts'
import { elle } from './elle.ts'
import type { ExportFormat } from './format.ts'
import { jepsen } from './jepsen.ts'
import { facts, json } from './json.ts'
import { shiviz } from './shiviz.ts'

/** All export formats, by the name that `--format` takes. */
export const formats = { jepsen, elle, shiviz, json, facts, csv } as const satisfies Record<string, ExportFormat>
export type FormatName = keyof typeof formats
