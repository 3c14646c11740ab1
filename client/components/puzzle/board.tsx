// The screen of one puzzle: the goal and the moves, the editable diagram, and below it the rules, the conditions and
// the hint. A phone has room only for the goal, the diagram and the next thing to do, and shows the rest on request.

import type { ComponentChildren } from 'preact'
import { useLayoutEffect, useMemo, useState } from 'preact/hooks'
import { encodeMove, messageToolsOf, nodeToolsOf } from '#shared/puzzles/moves.ts'
import type { Attack, Tool } from '#shared/puzzles/moves.ts'
import type { Tick } from '#shared/puzzles/picture.ts'
import { formatPuzzleText, rulesOf } from '#shared/puzzles/puzzle.ts'
import type { Puzzle } from '#shared/puzzles/puzzle.ts'
import { puzzles } from '#shared/puzzles/registry.ts'
import { runAttack } from '#shared/puzzles/run.ts'
import { wholeOf } from '#shared/sim/model/view/sequence.ts'
import { texts } from '#text/puzzles/page'
import { loadPuzzleProgress } from '../../storage/progress.ts'
import type { Attempt } from '../../model/puzzle/attempt.ts'
import { Announcer } from '../announcer.tsx'
import { Button, SegmentedControl } from '../controls.tsx'
import { useIsTouchScreen, useMediaQuery } from '../hooks/use-media-query.ts'
import { Icon } from '../icon.tsx'
import { SequenceFigure } from '../sequence/figure.tsx'
import { describeMove } from './describe-move.ts'
import { DiagramControls } from './diagram-controls.tsx'
import './puzzle.css'

const PHONE = '(max-width: 45em)'
const SHORT_PHONE = `${PHONE} and (max-height: 40em)`

function UndoButton({ attempt }: { attempt: Attempt }) {
  return (
    <Button icon="undo" disabledReason={attempt.canUndo ? null : texts.noMove} onClick={() => attempt.undo()}>
      {texts.undo}
    </Button>
  )
}

function Undo({ attempt }: { attempt: Attempt }) {
  return (
    <>
      <span class="puzzle-left">
        {texts.movesLeft({ count: attempt.game.puzzle.budget - attempt.picture.value.run.attack.length })}
      </span>
      <UndoButton attempt={attempt} />
    </>
  )
}

function Moves({ attempt, children }: { attempt: Attempt; children?: ComponentChildren }) {
  const picture = attempt.picture.value
  const { attack } = picture.run
  return (
    <div class="puzzle-moves" role="group" aria-label={texts.moves}>
      {attack.map(move => (
        <button
          key={encodeMove(move)}
          type="button"
          class="puzzle-move"
          aria-label={texts.takeBack({ move: describeMove(picture, move) })}
          onClick={() => attempt.remove(move)}
        >
          {describeMove(picture, move)} <Icon name="cross" />
        </button>
      ))}
      {children}
      <Button disabledReason={attack.length > 0 ? null : texts.noMove} onClick={() => attempt.clear()}>
        {texts.clear}
      </Button>
    </div>
  )
}

/** Marks the flaw after a win, and until then the rules that `previous` lacks. */
function Rules({ puzzle, previous, flaw }: { puzzle: Puzzle; previous: Puzzle | undefined; flaw: string | undefined }) {
  const oldRules = rulesOf(previous ?? puzzle)
  const isMarked = (rule: string): boolean => (flaw === undefined ? !oldRules.includes(rule) : rule === flaw)
  const tag = flaw === undefined ? texts.changed : texts.flaw
  return (
    <section class="puzzle-rules">
      <h3>{texts.rules}</h3>
      <ol>
        {rulesOf(puzzle).map(rule => (
          <li>
            {isMarked(rule) && <b class="puzzle-tag">{tag}</b>} {rule}
          </li>
        ))}
      </ol>
      <small>{formatPuzzleText(puzzle, puzzle.setup.legend)}</small>
    </section>
  )
}

const describeTick = ({ text, miss }: Tick): string => (miss === null ? text : texts.missed({ text, miss }))

function Conditions({ ticks }: { ticks: readonly Tick[] }) {
  return (
    <ul class="puzzle-ticks">
      {ticks.map(({ text, isMet, miss }) => (
        <li class={isMet ? 'is-met' : undefined}>
          <span class="puzzle-box" role="img" aria-label={isMet ? texts.met : texts.notMet}>
            {isMet && <Icon name="check" />}
          </span>
          <span>
            {text} {miss !== null && <small>{miss}</small>}
          </span>
        </li>
      ))}
    </ul>
  )
}

function Hint({ attempt }: { attempt: Attempt }) {
  const { puzzle } = attempt.game
  const count = attempt.hintCount.value
  return (
    <div class="puzzle-hint">
      <p aria-live="polite">{count > 0 && formatPuzzleText(puzzle, puzzle.text.hint)}</p>
      <Button icon="help" onClick={() => attempt.takeHint()}>
        {count === 0 ? texts.hint : count === 1 ? texts.placeMove : texts.placeNextMove}
      </Button>
    </div>
  )
}

/** Returns the first of `tools` that the player has not yet met in a solved puzzle, or that `previous` lacks. */
const findNewTool = (tools: readonly Tool[], previous: Puzzle | undefined): Tool | undefined =>
  tools.find(tool => !puzzles.some(({ id, setup }) => tool in setup.tools && loadPuzzleProgress(id).stars > 0)) ??
  (previous && tools.find(tool => !(tool in previous.setup.tools)))

/** Returns what the player is told about the last edit, or about the attack with which the puzzle opened. */
function noticeOf(attempt: Attempt): string | null {
  const { attack, isWon } = attempt.picture.value.run
  const origin = attempt.origin.value
  if (attempt.notice.value !== null) return texts.notices[attempt.notice.value]
  if (attempt.addressError !== null && (origin === 'saved' || origin === 'old'))
    return texts.addressErrors[attempt.addressError]
  if (isWon) return null
  if (origin === 'hint') return texts.hintPlaced
  if (attempt.game.puzzle.isFixed) return null
  if (origin === 'old' && attack.length > 0) return texts.oldAttackFails
  const nearMiss = attempt.nearMiss.value
  return nearMiss && texts.nearMiss[nearMiss.timing]({ ...nearMiss.move, tool: texts.tools[nearMiss.move.tool].name })
}

interface PuzzleBoardProps {
  attempt: Attempt
  /** The puzzle before the patch or the fix. */
  previous: Puzzle | undefined
  /** The patch or the fix, with the word for it. */
  change: { name: string; text: string } | null
  /** Takes the place of the tools and the hint after a win, and under the fix. */
  outcome: ComponentChildren
  /** Further controls, below the conditions. */
  children: ComponentChildren
}

/** The goal is the heading, except under the fix, where it cannot be met. */
function Heading({ puzzle, change }: { puzzle: Puzzle; change: PuzzleBoardProps['change'] }) {
  const goal = formatPuzzleText(puzzle, puzzle.text.goal)
  const opening = 'lie' in puzzle.setup.tools ? texts.firstWithTraitor : texts.firstOfSeries
  const tag = change && <b class="puzzle-tag">{change.name}</b>
  return (
    <>
      <p class="puzzle-change">
        {tag} {change === null ? opening : puzzle.isFixed ? texts.oldGoal({ goal }) : <b>{change.text}</b>}
      </p>
      <h2>{puzzle.isFixed ? change?.text : goal}</h2>
    </>
  )
}

/** A switch that turns itself off with the next move. */
function useUntilNextMove({ attack }: Attempt): [isOn: boolean, set: (isOn: boolean) => void] {
  const [setAt, set] = useState<Attack | null>(null)
  if (setAt !== null && setAt !== attack) set(null)
  return [setAt === attack, isOn => set(isOn ? attack : null)]
}

export function PuzzleBoard({ attempt, previous, change, outcome, children }: PuzzleBoardProps) {
  const { puzzle } = attempt.game
  const { tools } = puzzle.setup
  const { diagram, ticks, run, explanation } = attempt.picture.value
  const [messageTools, nodeTools] = [messageToolsOf(tools), nodeToolsOf(tools)]
  const allTools = [...messageTools, ...nodeTools]
  const [newTool] = useState(() =>
    findNewTool(
      puzzle.attack.map(({ tool }) => tool),
      previous,
    ),
  )
  const [chosen, setSelected] = useState(newTool)
  // Under the fix, the attacks of one series can have different tools.
  const selected = allTools.find(tool => tool === chosen) ?? allTools[0] ?? null
  // Two tools need a choice only if they have the same kind of target.
  const needsChoice = messageTools.length > 1 || nodeTools.length > 1
  const activeOf = <T extends Tool>(group: readonly T[]): T | undefined =>
    group.find(tool => tool === selected) ?? group[0]
  const isPhone = useMediaQuery(PHONE)
  const isTouchScreen = useIsTouchScreen()
  const valuesOf = (tool: Tool) => ({
    tool: texts.tools[tool].name,
    sizeMs: tools[tool] ?? 0,
    press: isPhone || isTouchScreen ? texts.tap : texts.click,
  })
  const howTo = (tool: Tool): string => texts.tools[tool].howTo(valuesOf(tool))
  const briefly = (tool: Tool): string => (tool === activeOf(nodeTools) ? texts.tapBar(valuesOf(tool)) : howTo(tool))
  const toolChoice = needsChoice && (
    <SegmentedControl
      label={texts.tool}
      options={allTools.map(tool => ({ value: tool, label: texts.tools[tool].name }))}
      value={selected}
      onChange={setSelected}
    />
  )
  const activeTools = allTools.filter(tool => !needsChoice || tool === selected)
  const unmet = ticks.filter(({ isMet }) => !isMet)
  const messageCount = useMemo(() => runAttack(attempt.game, []).messages.length, [attempt.game])
  const [hasMissed, setMissed] = useUntilNextMove(attempt)
  const [showsPanels, setShowsPanels] = useUntilNextMove(attempt)
  // A phone shows the whole diagram at the start, because the goal may name any part of it, and again after a win.
  const [isOverview, setOverview] = useState(true)
  useLayoutEffect(() => {
    if (run.isWon) setOverview(true)
  }, [attempt.attack])
  const [isFirstPuzzle] = useState(() => puzzles.every(({ id }) => loadPuzzleProgress(id).stars === 0))
  // On a short phone, only the very first diagram is simple enough to leave room for the introduction.
  const hasRoom = !useMediaQuery(SHORT_PHONE) || puzzle.id === puzzles[0]?.id
  const needsIntroduction = isFirstPuzzle && hasRoom && run.attack.length === 0
  const notice = (
    <p class="puzzle-notice" role="status">
      {noticeOf(attempt) ?? (needsIntroduction && texts.introduction)}
    </p>
  )
  const isUntried = (tool: Tool): boolean => tool === newTool && !run.attack.some(move => move.tool === tool)
  const howToClassOf = (isMarked: boolean): string => (isMarked ? 'puzzle-how-to is-marked' : 'puzzle-how-to')

  const onFigureClick = ({ target }: MouseEvent): void =>
    setMissed(target instanceof Element && target.closest('.seq-drawing') !== null)

  return (
    <div class={run.isWon ? 'puzzle is-won' : puzzle.isFixed ? 'puzzle is-fixed' : 'puzzle'}>
      <header class="puzzle-head">
        <div>
          <Heading puzzle={puzzle} change={change} />
        </div>
        {!isPhone && (
          <Moves attempt={attempt}>
            <Undo attempt={attempt} />
          </Moves>
        )}
      </header>
      <div class={isPhone && showsPanels ? 'puzzle-figure is-covered' : 'puzzle-figure'} onClick={onFigureClick}>
        <SequenceFigure
          view={wholeOf(diagram)}
          isOverview={isPhone && isOverview}
          messageCount={messageCount}
          renderControls={layout => (
            <DiagramControls
              attempt={attempt}
              layout={layout}
              messageTool={activeOf(messageTools)}
              nodeTool={activeOf(nodeTools)}
            />
          )}
        />
        {!isPhone && notice}
      </div>
      {(!isPhone || showsPanels) && (
        <div class="puzzle-panels">
          <Rules puzzle={puzzle} previous={previous} flaw={explanation?.flaw} />
          <section>
            <h3>{puzzle.isFixed ? texts.conditions : texts.conditionsIn({ count: puzzle.attack.length })}</h3>
            <Conditions ticks={ticks} />
            {outcome !== null && toolChoice}
            {children}
            {isPhone && <Moves attempt={attempt} />}
          </section>
          {outcome === null && (
            <section>
              <h3>{texts.toolsHeading}</h3>
              {!isPhone && toolChoice}
              {activeTools.map(tool => (
                <p class={howToClassOf(hasMissed || isUntried(tool))}>{howTo(tool)}</p>
              ))}
              {!isPhone && <Hint attempt={attempt} />}
            </section>
          )}
          {!isPhone && outcome}
        </div>
      )}
      {isPhone && (
        <div class="puzzle-footer">
          {!run.isWon && <Conditions ticks={unmet.slice(0, 1)} />}
          {notice}
          {outcome ?? (
            <div class="puzzle-next">
              {toolChoice}
              <p class={howToClassOf(hasMissed || activeTools.some(isUntried))}>
                {run.attack.length === 0 && !showsPanels && texts.readRules} {activeTools.map(briefly).join(' ')}{' '}
                {!isOverview && texts.swipe}
              </p>
            </div>
          )}
          <div class="puzzle-actions">
            {outcome === null && (
              <>
                <Undo attempt={attempt} />
                <Hint attempt={attempt} />
              </>
            )}
            {outcome !== null && (puzzle.isFixed || attempt.notice.value === 'outOfMoves') && (
              <UndoButton attempt={attempt} />
            )}
            {run.isWon && attempt.merits === null && <Button onClick={() => attempt.clear()}>{texts.clear}</Button>}
            <Button kind={showsPanels ? 'primary' : 'plain'} onClick={() => setShowsPanels(!showsPanels)}>
              {showsPanels ? texts.closeRules : texts.showRules}
            </Button>
            <Button
              onClick={() => {
                setOverview(!isOverview)
                setShowsPanels(false)
              }}
            >
              {isOverview ? texts.zoom : texts.fit}
            </Button>
          </div>
        </div>
      )}
      <Announcer text={run.isWon ? texts.broken({ count: run.attack.length }) : unmet.map(describeTick).join(' ')} />
    </div>
  )
}
