export const texts = {
  seeIt: 'see it',
  seeItAt: (time: string) => `see it: the replay at ${time}, in a new tab`,
  notYours: 'not from your round',
  charsLeft: (left: number) => (left === 0 ? 'The field is full.' : `${left} more characters fit.`),
  rubric: 'What counts',
  levels: { minimum: 'Minimum', target: 'Target', excellent: 'Excellent' },
  counted: 'Counted',
  met: 'done',
  unmet: 'open',
  ticked: 'chosen',
}
