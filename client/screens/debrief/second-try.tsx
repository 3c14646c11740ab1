import { useState } from 'preact/hooks'
import { waitActionFor } from '#shared/analysis/decisions/situations.ts'
import { formatClock } from '#shared/i18n/format.ts'
import type { Review } from '#shared/review/debrief/reviews.ts'
import { judgeSecondTry } from '#shared/review/debrief/second-try.ts'
import type { RepeatableCard, SecondTry } from '#shared/review/debrief/second-try.ts'
import type { Viewer } from '#shared/review/moments/pictures.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { texts as playTexts } from '#text/play'
import { texts } from '#text/student-debrief'
import { NodeBoard } from '../../components/moment/panes.tsx'
import { cardWordsOf } from '../../components/moment/past-card.tsx'
import { BACK_OPTION, findObstacle, followOption } from '../../model/student/card-controller.ts'
import type { Detour, Move } from '../../model/student/card-state.ts'
import { assignKeys } from '../../model/student/option-keys.ts'
import { DecisionCard, EventGlyph } from '../round/decision-card.tsx'
import { ActionFormView } from '../round/situation-card.tsx'

interface SecondTryProps {
  mission: Mission
  review: Review
  card: RepeatableCard
  viewer: Viewer
  onAnswer: (secondTry: SecondTry) => void
}

/** Shows the board and the card of a wrong answer again, without that answer, and lets the student choose anew. */
export function SecondTryOffer({ mission, review, card, viewer, onAnswer }: SecondTryProps) {
  const [detour, setDetour] = useState<Detour | null>(null)
  const [refusal, setRefusal] = useState<string | null>(null)
  const { screen } = review.getMoment()
  const { self, level, situation } = card
  const seat = { mission, level, self }
  const form = detour !== null && 'form' in detour ? detour.form : null
  const offered = detour === null ? situation.options : 'options' in detour ? detour.options : []
  const options = assignKeys(offered).keyed.map(({ option }) => option)

  function openDetour(next: Detour | null): void {
    setDetour(next)
    setRefusal(null)
  }
  function attempt(move: Move): void {
    const obstacle = findObstacle(seat, move)
    if (obstacle === null) onAnswer(judgeSecondTry(mission, card, move.action))
    else if ('detour' in obstacle) openDetour(obstacle.detour)
    else setRefusal(obstacle.refusal)
  }
  function press(id: string): void {
    const option = options.find(other => other.id === id)
    if (option === undefined) return openDetour(null)
    const next = followOption(option, detour)
    if (next === 'wait') onAnswer(judgeSecondTry(mission, card, waitActionFor(situation)))
    else if ('action' in next) attempt(next)
    else openDetour(next)
  }

  const { facts, note } = cardWordsOf(mission, screen)
  const prompt = detour && ({ kind: 'remark', text: `**${detour.prompt}**` } as const)
  return (
    <>
      <div class="debrief-figure">
        <NodeBoard mission={mission} screen={screen} viewer={viewer} />
      </div>
      <h2 class="debrief-headline">
        {texts.offer.card({ time: formatClock(review.atMs, 'm:ss') })} <em>{texts.offer.question}</em>
      </h2>
      <DecisionCard
        cardKey={review.id}
        glyph={<EventGlyph mission={mission} event={situation.event} />}
        facts={facts}
        rule={note}
        feedback={refusal === null ? prompt : { kind: 'alert', text: refusal }}
        options={detour === null ? options : [...options, { id: BACK_OPTION, label: playTexts.card.back }]}
        hasKeys={false}
        // The debrief reads the card as part of its screen.
        isSilent={detour === null && refusal === null}
        onPress={press}
      >
        {detour !== null && form !== null && (
          <ActionFormView
            seat={seat}
            form={form}
            label={detour.prompt}
            onSubmit={values =>
              attempt({ action: { ...form.action, ...values }, label: detour.prompt, rootId: detour.rootId })
            }
            onCancel={() => openDetour(null)}
          />
        )}
      </DecisionCard>
      <p class="debrief-note">{texts.offer.unscored}</p>
    </>
  )
}
