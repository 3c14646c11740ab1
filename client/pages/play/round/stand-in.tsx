import { Button } from '../../../components/controls.tsx'
import { Icon } from '../../../components/icon.tsx'
import type { StudentSession } from '../../../model/student/game.ts'
import { texts } from '../../../texts/play.ts'

/**
 * Shows that a bot has taken over the student's node, with a button to take it back. Any action shortcut does so too.
 */
export function StandInNotice({ game }: { game: StudentSession }) {
  return (
    <div class="stand-in" role="status">
      {game.isBotPlaying.value && (
        <p>
          <Icon name="bot" />
          <span>
            <b>{texts.standIn.title}</b>
            {texts.standIn.how}
          </span>
          <Button onClick={game.resumeControl}>{texts.standIn.button}</Button>
        </p>
      )}
    </div>
  )
}
