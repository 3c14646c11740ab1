import { config } from 'zod'
import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import { sheets } from '#shared/lesson/sheets/registry.ts'
import type { SheetWords } from '#shared/lesson/sheets/worksheet.ts'
import { fail } from '#shared/sim/model/assert.ts'
import { language } from '../texts/language.ts'

// Our pages may not compile checks from text (Content-Security-Policy).
config({ jitless: true })

const loaded = new Map(
  await Promise.all(sheets.map(async ({ id, words }) => [id, (await words[language]()).words] as const)),
)

/** What a worksheet says, in the page's language. */
export const sheetWords = (id: SheetId): SheetWords => loaded.get(id) ?? fail(`there is no sheet ${id}`)
