import { useEffect, useState } from 'preact/hooks'
import { parseSheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { SheetWorkParseResult } from '#shared/lesson/sheets/sheet-work.ts'
import type { SubmittedPiece } from '#shared/wire/work.ts'
import { fetchSubmission } from '../../../link/api/work.ts'
import type { Access } from '../../../link/api/access.ts'
import { pieceKey } from '../../../model/marks/outbox.ts'

/** A worksheet's content and its submission number, which may be later than the one requested. */
interface Sheet {
  n: number
  read: SheetWorkParseResult
}

const keyOf = (piece: SubmittedPiece | null): string =>
  piece === null ? '' : `${pieceKey(piece)} ${piece.submission.n}`

/**
 * Fetches the open piece and prefetches the next. `sheet` is null until it has loaded, and `errorText` is set if the
 * request failed.
 */
export function useSheet(
  access: Access,
  open: SubmittedPiece | null,
  ahead: SubmittedPiece | null,
): { sheet: Sheet | null; trouble: string | null; again: () => void } {
  const [come, setCome] = useState<ReadonlyMap<string, Sheet | string>>(new Map())
  const fetchSheet = async (piece: SubmittedPiece | null): Promise<void> => {
    if (piece === null || typeof come.get(keyOf(piece)) === 'object') return
    const response = await fetchSubmission(access, piece)
    const sheet = response.ok
      ? { n: response.value.submission.n, read: parseSheetWork(response.value.content) }
      : response.reason
    setCome(before =>
      typeof before.get(keyOf(piece)) === 'object' ? before : new Map(before).set(keyOf(piece), sheet),
    )
  }
  useEffect(() => void fetchSheet(open), [keyOf(open)])
  useEffect(() => void fetchSheet(ahead), [keyOf(ahead)])
  const found = come.get(keyOf(open))
  return {
    sheet: typeof found === 'object' ? found : null,
    trouble: typeof found === 'string' ? found : null,
    again: () => void fetchSheet(open),
  }
}
