import type { english } from './en.ts'

export const spanish: typeof english = {
  definition: {
    idea: ['Cada nodo puede fallar solo, y ve una parte.', 'Juntos cumplen una promesa.'],
    speakerNotes: 'Nadie en el clúster sabe cómo está el clúster. Cada nodo sabe lo que le ha llegado.',
    question: 'Un programa con dos hilos en un portátil. ¿Es distribuido?',
    answer:
      'No. Los hilos comparten memoria y mueren juntos. Dos programas que solo se envían mensajes, y pueden caer uno a uno, son un sistema distribuido, incluso en un portátil.',
    vote: {
      options: ['Sí: dos cosas corren a la vez', 'No', 'Solo si el portátil tiene dos núcleos'],
      correctOption: 1,
    },
    commonResponses: [
      {
        response: 'Muchos ordenadores son un ordenador grande.',
        reply: 'Un ordenador grande se para entero. Aquí se para una parte, y el resto debe seguir.',
      },
      {
        response: 'Los núcleos de un procesador también se envían mensajes.',
        reply: 'Cierto, pero el hardware se lo oculta a tu programa. Una red, no.',
      },
    ],
    sources: { 'lamport-1978': 'sección inicial' },
    summary:
      'Cinco nodos en la niebla, cada uno en un pequeño claro. C se ha caído y E está en pausa. Dos paquetes van de camino, y un cliente espera en A.',
    labels: { buy: 'un libro', customer: 'cliente', crashed: 'caído', paused: 'en pausa' },
  },
  illusions: {
    idea: ['Memoria rápida, un reloj, un orden, sin fallos:', 'una red no te da nada de eso.'],
    speakerNotes:
      'Piensa en una banda que toca por malas líneas de teléfono. Cada músico oye a los demás tarde, o no los oye, y la canción debe seguir.',
    question: 'Un programa lee x. Ahora x está en otra máquina. ¿Qué puede salir mal?',
    answer:
      'El valor puede llegar tarde, ser antiguo al llegar, o no llegar nunca. La red puede retrasar o perder un mensaje, y x puede cambiar mientras su valor viaja.',
    vote: {
      options: [
        'Solo puede llegar tarde',
        'Puede llegar tarde o antiguo, pero llega',
        'Puede llegar tarde, antiguo, o nunca',
        'Nada, si usamos TCP',
      ],
      correctOption: 2,
    },
    commonResponses: [
      {
        response: 'Nuestra red es rápida.',
        reply: 'Casi siempre. Un diseño debe sobrevivir también a las otras veces.',
      },
      {
        response: 'TCP lo arregla.',
        reply: 'TCP repite y ordena los bytes de una conexión. No puede decirte si el otro programa hizo el trabajo.',
      },
    ],
    sources: { 'waldo-1994': '', 'saltzer-1984': 'sobre TCP' },
    summary:
      'Izquierda: una máquina tiene el nodo A y el valor x. Derecha: A está solo en su máquina y pregunta a través de la niebla por x, que está en la máquina de B.',
    labels: { one: 'Una máquina', two: 'Dos máquinas', network: 'red' },
  },
}
