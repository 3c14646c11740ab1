/** The page on which an instructor marks what was handed in. */
export const texts = {
  pageTitle: 'Marks, Netsplit',
  title: 'Marks',
  noKey: {
    title: 'Which class?',
    words:
      'This browser holds no key of the class in this address. Open the class with your own link, then choose Marks.',
  },
  tabs: {
    label: 'What is shown',
    homework: 'Homework',
    students: 'Students',
  },
  students: {
    title: (count: number): string => (count === 1 ? '1 student' : `${count} students`),
    words:
      'A browser remembers its student. Who has another laptop now, or whose browser has forgotten them, gets their seat back from you, with all their work.',
    pieces: (count: number): string => (count === 0 ? 'Nothing handed in' : `${count} handed in`),
    giveBack: 'Give the seat back',
    seatOf: (name: string): string => `The seat of ${name}`,
    sure: 'You get a new link to this seat. The browser that had the seat until now loses it. The work stays.',
    make: 'Make the link',
    handOn:
      'Give this link to this student alone: whoever opens it has their seat and their work. It is shown only once.',
    link: 'Link to the seat',
    close: 'Close',
  },
}
