import { cleanCode } from '#shared/classroom/class-code.ts'
import { isSheetId } from '#shared/lesson/sheets/ids.ts'
import { ITEM_NAME_PATTERN, formatOccasion, parseOccasion } from '#shared/wire/work.ts'
import type { SheetAddress } from '../../link/page/sheet-address.ts'

/** `unknownSheet` is a sheet name in the URL that matches no worksheet. */
export type ReadAddress = SheetAddress & { unknown?: string }

/** Parses a query string written by `sheetPath`. Ignores invalid parameters. */
export function addressIn(search: string): ReadAddress {
  const params = new URLSearchParams(search)
  const whole = (name: string): number | undefined =>
    /^\d{1,15}$/.test(params.get(name) ?? '') ? Number(params.get(name)) : undefined
  const [code, sheet, homework] = [cleanCode(params.get('class') ?? ''), params.get('sheet'), params.get('homework')]
  const word = formatOccasion(homework === null ? { round: whole('round') ?? -1 } : { homework })
  return {
    code: code === '' ? undefined : code,
    ...(isSheetId(sheet) ? { sheet } : sheet === null ? {} : { unknown: sheet.slice(0, 40) }),
    occasion: (ITEM_NAME_PATTERN.test(word) ? parseOccasion(word) : null) ?? undefined,
    isHanded: params.has('handed'),
    question: whole('question'),
    untilMs: whole('until'),
  }
}
