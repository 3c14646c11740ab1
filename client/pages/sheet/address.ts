import { extractPartialCode } from '#shared/classroom/class-code.ts'
import { isSheetId } from '#shared/lesson/sheets/ids.ts'
import { ITEM_NAME_PATTERN, formatOccasion, parseOccasion } from '#shared/wire/work.ts'
import type { SheetAddress } from '../../link/page/sheet-address.ts'

/** `unknownSheet` is a sheet name in the URL that matches no worksheet. */
export type ParsedSheetAddress = SheetAddress & { unknownSheet?: string }

/** Parses a query string written by `sheetPath`. Ignores invalid parameters. */
export function parseSheetAddress(search: string): ParsedSheetAddress {
  const params = new URLSearchParams(search)
  const integerParam = (name: string): number | undefined =>
    /^\d{1,15}$/.test(params.get(name) ?? '') ? Number(params.get(name)) : undefined
  const [code, sheet, homework] = [
    extractPartialCode(params.get('class') ?? ''),
    params.get('sheet'),
    params.get('homework'),
  ]
  const occasionText = formatOccasion(homework === null ? { round: integerParam('round') ?? -1 } : { homework })
  return {
    code: code === '' ? undefined : code,
    ...(isSheetId(sheet) ? { sheet } : sheet === null ? {} : { unknownSheet: sheet.slice(0, 40) }),
    occasion: (ITEM_NAME_PATTERN.test(occasionText) ? parseOccasion(occasionText) : null) ?? undefined,
    isHandedOver: params.has('handed'),
    question: integerParam('question'),
    untilMs: integerParam('until'),
  }
}
