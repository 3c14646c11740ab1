import { config } from 'zod'
import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import { sheets } from '#shared/lesson/sheets/registry.ts'
import type { SheetText } from '#shared/lesson/sheets/worksheet.ts'
import { fail } from '#shared/sim/model/assert.ts'
import { language } from '../texts/language.ts'

// The Content-Security-Policy forbids the code generation that Zod uses by default.
config({ jitless: true })

const loaded = new Map(
  await Promise.all(sheets.map(async ({ id, text }) => [id, (await text[language]()).text] as const)),
)

/** Returns a worksheet's text in the page's language. */
export const getSheetText = (id: SheetId): SheetText => loaded.get(id) ?? fail(`there is no sheet ${id}`)
