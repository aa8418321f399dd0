// Sentences without a subject, which decide from their first word on: however long they are, they are decisions.
import { describe, expect, it } from 'vitest';
import { type Code, decided, told } from '../decided.ts';

describe('a long sentence that begins with the word that decides', () => {
  it.each<[Code, string]>([
    ['en', 'AGREED to buy a new bench for the garden by the harbour and to ask the clerk to order it at once.'],
    ['en', 'AGREED (5 for, 1 against) that a bench be bought for the garden by the harbour and set up at once.'],
    ['da', 'Vedtaget at købe en ny bænk til haven ved havnen og at bede kassereren om at bestille den med det samme.'],
    ['no', 'Vedtatt å kjøpe en ny benk til hagen ved havna og å be kassereren om å bestille den med en gang i dag.'],
    ['sv', 'Beslutat att köpa en ny bänk till trädgården vid hamnen och att be kassören att beställa den med en gång.'],
    ['de', 'Beschlossen, dass eine neue Bank für den Garten am Hafen gekauft und der Kassier darum gebeten wird.'],
    ['nl', 'Besloten om een nieuwe bank voor de tuin bij de haven te kopen en die meteen te laten bestellen.'],
    ['fr', "Décidé d'acheter un nouveau banc pour le jardin du port et de demander au trésorier de le commander."],
    ['fi', 'Päätettiin ostaa uusi penkki sataman puutarhaan ja pyytää rahastonhoitajaa tilaamaan se heti.'],
    ['es', 'Acordado comprar un banco nuevo para el jardín del puerto y pedir al tesorero que lo encargue hoy.'],
    ['pt', 'Deliberado comprar um banco novo para o jardim do porto e pedir ao tesoureiro que o encomende hoje.'],
  ])('%s: %s', (code, sentence) => expect(told(decided(code, sentence))).toEqual([`adopted: ${sentence}`]));
});
