import { useMemo, useState } from 'preact/hooks'
import type { SimMs } from '#shared/sim/model/types.ts'
import {
  allBookmarks,
  recordedQuestions,
  saveBookmarks,
  loadBookmarks,
  momentBeside,
  notedBookmark,
  recordedBookmarks,
  toggledBookmark,
  withBookmarks,
} from '../../../model/replay/bookmarks.ts'
import type { RecordedQuestion, Bookmark, BookmarkStorage } from '../../../model/replay/bookmarks.ts'
import type { Round } from '../../../model/replay/replay.ts'
import { texts as all } from '../../../texts/replay.ts'

const texts = all.moments

/** A round's bookmarks and questions, with operations on the bookmarks. */
export interface MomentsHeld {
  bookmarks: readonly Bookmark[]
  questions: readonly RecordedQuestion[]
  errorText: string
  toggle(ms: SimMs): void
  note(mark: Bookmark, text: string): void
  remove(mark: Bookmark): void
  beside(ms: SimMs, by: 1 | -1): SimMs | null
  /** Returns the recording's text with the local bookmarks embedded. */
  inFile(text: string): string
}

/** Where storage is blocked, even reading `localStorage` throws, so it is read only inside these guarded calls. */
const storage: BookmarkStorage = {
  getItem: key => localStorage.getItem(key),
  setItem: (key, value) => localStorage.setItem(key, value),
}

/** Combines the recording's bookmarks with the local ones, which are stored under the round's digest. */
export function useMoments({ replayed }: Round): MomentsHeld {
  const { digest, recording } = replayed
  const recorded = useMemo(() => recordedBookmarks(recording), [recording])
  const questions = useMemo(() => recordedQuestions(recording), [recording])
  const [own, setOwn] = useState<readonly Bookmark[]>(() => loadBookmarks(digest, storage))
  const [errorText, setErrorText] = useState('')
  const save = (marks: readonly Bookmark[] | null): void => {
    if (marks === null) return setErrorText(texts.full)
    setOwn(marks)
    setErrorText(saveBookmarks(digest, marks, storage) ? '' : texts.storageUnavailable)
  }
  const bookmarks = useMemo(() => allBookmarks(recorded, own), [recorded, own])
  return {
    bookmarks,
    questions,
    errorText,
    toggle: ms => save(toggledBookmark(own, ms)),
    note: (mark, text) => save(notedBookmark(own, mark, text)),
    remove: mark => save(own.filter(one => one !== mark)),
    beside: (ms, by) =>
      momentBeside(
        [...bookmarks, ...questions].map(({ atMs }) => atMs),
        ms,
        by,
      ),
    inFile: text => withBookmarks(text, recording, own),
  }
}
