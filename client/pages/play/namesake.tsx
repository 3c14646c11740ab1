import { NamesakeDialog } from '../../components/identity/namesake-dialog.tsx'
import { updateHistoryState } from '../../storage/history-entry.ts'
import { pathTo } from '../../navigation/paths.ts'
import type { StudentSession } from '../../model/student/student-session.ts'

/** Asks whether the user is the absent student whose name they typed, and then joins again with the answer. */
export function NamesakeQuestion({ game }: { game: StudentSession }) {
  const answer = (isNamesake: boolean | null): void => {
    if (isNamesake === null) return location.assign(pathTo(`/?code=${game.code}`))
    updateHistoryState({ isNamesake })
    location.reload()
  }
  return <NamesakeDialog name={game.name.value} onAnswer={answer} />
}
