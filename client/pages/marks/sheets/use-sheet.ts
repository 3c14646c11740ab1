import { useEffect, useState } from 'preact/hooks'
import { parseSheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { SheetWorkParseResult } from '#shared/lesson/sheets/sheet-work.ts'
import type { SubmittedPiece } from '#shared/wire/work.ts'
import { fetchSubmission } from '../../../link/api/work.ts'
import type { ClassAccess } from '../../../link/api/access.ts'
import { submissionKey } from '../../../model/marks/outbox.ts'

/** A worksheet's content and its submission number, which may be later than the one requested. */
interface FetchedSheet {
  n: number
  parsed: SheetWorkParseResult
}

const keyOf = (piece: SubmittedPiece | null): string =>
  piece === null ? '' : `${submissionKey(piece)} ${piece.submission.n}`

/**
 * Fetches the open piece and prefetches the next. `sheet` is null until it has loaded, and `errorText` is set if the
 * request failed.
 */
export function useSheet(
  access: ClassAccess,
  open: SubmittedPiece | null,
  next: SubmittedPiece | null,
): { sheet: FetchedSheet | null; errorText: string | null; again: () => void } {
  const [fetched, setFetched] = useState<ReadonlyMap<string, FetchedSheet | string>>(new Map())
  const fetchSheet = async (piece: SubmittedPiece | null): Promise<void> => {
    if (piece === null || typeof fetched.get(keyOf(piece)) === 'object') return
    const response = await fetchSubmission(access, piece)
    const sheet = response.ok
      ? { n: response.value.submission.n, parsed: parseSheetWork(response.value.content) }
      : response.reason
    setFetched(previous =>
      typeof previous.get(keyOf(piece)) === 'object' ? previous : new Map(previous).set(keyOf(piece), sheet),
    )
  }
  useEffect(() => void fetchSheet(open), [keyOf(open)])
  useEffect(() => void fetchSheet(next), [keyOf(next)])
  const entry = fetched.get(keyOf(open))
  return {
    sheet: typeof entry === 'object' ? entry : null,
    errorText: typeof entry === 'string' ? entry : null,
    again: () => void fetchSheet(open),
  }
}
