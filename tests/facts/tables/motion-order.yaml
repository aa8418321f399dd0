- topic: A lost amendment
  cases:
    - en: |-
        Motion by Ek, second by Holm, to adopt Ordinance 24-12.
        Motion by Lund, second by Berg, to amend the ordinance by striking Section 3.
        Amendment failed 1-3.
        Original motion carried 3-1.
      outcomes: adopted | rejected
      decidingCounts: 1 yes, 3 no | 3 yes, 1 no
    - en: |-
        Ek moved, seconded by Holm, to approve the lease.
        Lund moved, seconded by Berg, to amend the term to five years.
        Ayes: Lund, Berg
        Nays: Ek, Holm
        Motion failed.
        Roll call on the main motion:
        Ayes: Ek, Holm, Berg
        Nays: Lund
        Motion carried.
      outcomes: adopted | rejected
      decidingCounts: 2 yes, 2 no | 3 yes, 1 no
    - da: |-
        Bo Ek foreslog at købe en traktor for 400.000 kr. Ida Berg stillede ændringsforslag om at leje den. Ændringsforslaget blev forkastet med 3 stemmer mod 1. Hovedforslaget blev vedtaget med 3 stemmer mod 1.
      outcomes: rejected | adopted
      decidingCounts: 1 yes, 3 no | 3 yes, 1 no
    - es: |-
        El Sr. Ek propone comprar un tractor por 40.000 €. La Sra. Berg presenta una enmienda para alquilarlo. La enmienda es rechazada por 1 voto a favor y 3 en contra. La propuesta original es aprobada por 3 votos a favor y 1 en contra.
      outcomes: rejected | adopted
      decidingCounts: 1 yes, 3 no | 3 yes, 1 no
    - pt: |-
        O vereador Ek propôs a compra de um trator por 40.000 €. A vereadora Berg apresentou uma emenda. A emenda foi rejeitada com 1 voto a favor e 3 contra. A proposta original foi aprovada com 3 votos a favor e 1 contra.
      outcomes: rejected | adopted
      decidingCounts: 1 yes, 3 no | 3 yes, 1 no
    - nl: |-
        De heer Ek stelt voor een tractor te kopen voor € 40.000. Mevrouw Berg dient een amendement in. Het amendement wordt met 1 stem voor en 3 stemmen tegen verworpen. Het oorspronkelijke voorstel wordt met 3 stemmen voor en 1 stem tegen aangenomen.
      outcomes: rejected | adopted
      decidingCounts: 1 yes, 3 no | 3 yes, 1 no
    - fi: |-
        Bo Ek esitti, että traktori ostetaan. Ida Berg teki muutosehdotuksen, että se vuokrataan. Muutosehdotus hylättiin äänin 3-1.
        !Päätös
        Pohjaehdotus hyväksyttiin.
      outcomes: adopted
    - en: |-
        Lund proposed an amendment that £2,500 be granted, but it was not seconded. The first motion was then carried.
      outcomes: adopted
      counted: "-"
- topic: A carried amendment
  cases:
    - en: |-
        Ek moved to buy a truck for $9,000, seconded by Holm. Lund moved to amend the motion to add a snow plough, seconded by Berg. The amendment carried 4-0. The motion as amended carried 3-1.
      outcomes: adopted-amended | adopted
      counted: 9000
    - en: |-
        Councillor Lund moved an amendment that the museum also open on Mondays. The amendment was carried by 2 votes to 1.
        The substantive motion was then carried by 3 votes to 1.
        RESOLVED that the museum open daily from April.
      outcomes: adopted-amended
      decidingCounts: 3 yes, 1 no
- topic: A lost motion to postpone
  cases:
    - en: |-
        Ek moved, seconded by Holm, to purchase a dump truck for $142,000. Lund moved, seconded by Berg, to table the motion. The motion to table failed 1-3.
        The original motion carried 3-1.
      outcomes: adopted | rejected
      counted: 142000
    - en: |-
        Ek moved to buy a truck for $9,000, seconded by Holm. Lund moved to postpone the purchase until May, seconded by Berg. Motion failed 1-3. Motion carried 3-1.
      outcomes: adopted | rejected
      counted: 9000
    - de: |-
        Herr Ek beantragt, einen Traktor für 40.000 € zu kaufen. Frau Berg beantragt, den Punkt zu vertagen. Der Antrag auf Vertagung wird mit 1 Ja-Stimme und 3 Nein-Stimmen abgelehnt. Der Hauptantrag wird mit 3 Ja-Stimmen und 1 Nein-Stimme angenommen.
      outcomes: rejected | adopted
      counted: 40000
    - "no": |-
        Bo Ek foreslo å kjøpe en traktor for 400 000 kr. Ida Berg foreslo å utsette saken. Utsettelsesforslaget falt med 1 mot 3 stemmer. Det opprinnelige forslaget ble vedtatt med 3 mot 1 stemmer.
      outcomes: rejected | adopted
      counted: 400000
    - sv: |-
        Bo Ek yrkar att en traktor köps för 400 000 kr. Ida Berg yrkar på bordläggning. Yrkandet om bordläggning avslogs med 3 röster mot 1.
        !Beslut
        Styrelsen beslutar att köpa en traktor för 400 000 kr.
      outcomes: adopted
      counted: 400000
    - fr: |-
        Il est proposé par Bo Ek, appuyé par Anna Holm, d'acheter un tracteur pour 40 000 $. Il est proposé par Ida Berg, appuyé par Peter Lund, de reporter la décision. La proposition de report est rejetée par 3 voix contre 1. La proposition principale est adoptée par 3 voix contre 1.
      outcomes: adopted | rejected
    - da: |-
        !Beslutning
        Ida Berg foreslog, at sagen udsættes. For stemte 1. Imod stemte 3. Forslaget faldt.
        Indstillingen blev herefter sat til afstemning. For stemte 3. Imod stemte 1. Indstillingen blev godkendt.
      outcomes: adopted
- topic: A carried motion to postpone
  cases:
    - en: |-
        Ek moved to buy a truck for $9,000, seconded by Holm. Lund moved to table, seconded by Berg. Motion carried 3-1.
      outcomes: postponed
      counted: "-"
      decidingCounts: 3 yes, 1 no
- topic: A motion to end the debate
  cases:
    - en: |-
        Ek moved to buy a truck for $9,000, seconded by Holm. Lund moved to call the question, seconded by Berg. Motion carried 4-0. The main motion failed 1-3.
      outcomes: rejected | adopted
      counted: "-"
- topic: A reconsideration
  cases:
    - en: |-
        Ek moved to buy a truck for $9,000, seconded by Holm. Motion failed 1-3.
        Lund moved to reconsider, seconded by Berg. Motion carried 4-0.
        The original motion carried 3-1.
      outcomes: adopted | adopted
      counted: 9000
    - en: |-
        Ek moved to buy a truck for $9,000, seconded by Holm. Motion carried 3-1.
        Lund moved to reconsider the vote, seconded by Berg. Motion carried 4-0.
        Upon reconsideration, the motion to buy the truck failed 1-3.
      outcomes: rejected | adopted
      counted: "-"
- topic: A rival motion
  cases:
    - en: |-
        Ek moved to appoint Ida Berg to the library board, seconded by Holm. Lund moved to appoint Bo Falk to the library board. This motion died for lack of a second. The vote on the first motion was 3-1, and it carried.
      outcomes: elected | rejected
- topic: A motion and its resolution
  cases:
    - en: |-
        Councillor Ek proposed, seconded by Councillor Holm, that a grant of £2,500 be made.
        The motion was then put and carried unanimously.
        RESOLVED that a grant of £2,500 be made to the rowing club.
      outcomes: adopted
      counted: 2500
    - en: |-
        It was moved by Councillor Ek and seconded by Councillor Holm that the tender of Acme Ltd for £12,000 be accepted. On being put to the vote the motion was carried.
        IT WAS RESOLVED: To accept the tender of Acme Ltd in the sum of £12,000.
      outcomes: adopted
      counted: 12000
- topic: A motion to amend something other than a motion
  cases:
    - en: |-
        Ek moved to amend the road budget to $470,000, seconded by Holm. Motion carried 3-1.
      outcomes: adopted
      decidingCounts: 3 yes, 1 no
- topic: A tally below a title
  cases:
    - en: |-
        Sale of the old ferry
        For: 1. Against: 3.
        Lease of the boat shed
        For: 3. Against: 1.
      outcomes: rejected | adopted
- topic: A debate between a motion and its vote
  cases:
    - en: |-
        Ek moved to approve the lease. Holm seconded the motion.
        Under discussion, Lund proposed a friendly amendment to ask for monthly reports. Berg stated that staff could be asked anyway.
        On the call for the question, the motion carried by the following vote: Ayes: Ek, Holm and Berg – 3. Noes: Lund – 1.
      outcomes: adopted
      decidingCounts: 3 yes, 1 no
- topic: A result that names its motion in other words
  cases:
    - en: |-
        Ek moved, seconded by Holm, to approve the lease for $12,000. Lund moved, seconded by Berg, to continue the item to the April meeting. The motion to continue failed on a 1-3 vote. Ek's motion passed 3-1.
      outcomes: adopted | rejected
    - en: |-
        Ek moved, seconded by Holm, to approve the amendment to the lease with Teal Holdings. The amendment was approved 4-0.
      outcomes: adopted
    - en: |-
        Staff recommended denial of the request for a $6,000 grant.
        Ek moved, seconded by Holm, to accept the staff recommendation. Motion carried 4-0.
      outcomes: rejected
    - da: |-
        !Indstilling
        Forvaltningen indstiller, at der bevilges 400.000 kr. til en ny traktor.
        !Beslutning
        Ida Berg stillede ændringsforslag om at bevilge 200.000 kr. For stemte 1. Imod stemte 3. Ændringsforslaget faldt.
        Indstillingen blev godkendt med 3 stemmer mod 1.
      outcomes: adopted
      counted: "400000"
- topic: The sum of a motion that another one interrupts
  cases:
    - en: |-
        Ek moved, seconded by Holm, to buy a fire engine for $310,000. Lund moved, seconded by Berg, to lay the matter on the table. That motion was defeated 1-3. The motion to buy the engine then passed 3-1.
      counted: "310000"
    - en: |-
        Ek moved, seconded by Holm, to donate $5,000 to the food bank. Lund moved, seconded by Berg, to amend the motion to $8,000. The amendment passed 3-1. The motion as amended failed 2-2.
      outcomes: adopted | rejected
      counted: "-"
    - nl: |-
        De heer Ek stelt voor een tractor te kopen voor € 40.000. Mevrouw Berg dient een amendement in om de tractor te huren. Het amendement wordt verworpen met 1 stem voor en 3 stemmen tegen. Het voorstel wordt aangenomen met 3 stemmen voor en 1 stem tegen.
      counted: "40000"
    - fr: |-
        M. Ek propose d'acheter un tracteur pour 40 000 €. Mme Berg propose de reporter la décision. La demande de report est rejetée par 3 voix contre 1. La proposition initiale est adoptée par 3 voix contre 1.
      counted: "40000"
    - es: |-
        El Sr. Ek propone comprar un tractor por 40.000 €. La Sra. Berg propone dejar el asunto sobre la mesa. La propuesta de dejarlo sobre la mesa es rechazada por 3 votos en contra y 1 a favor. La propuesta inicial es aprobada por 3 votos a favor y 1 en contra.
      counted: "40000"
- topic: A sum above a lost motion to delay
  cases:
    - en: |-
        Move to Hold on Docket
        Aye: Lund
        Nay: Ek, Holm, and Berg
        Passed
        Aye: Ek, Holm, and Berg
        Nay: Lund
      title: Authorizing an $800,000.00 construction contract with Plum Joinery, Inc.
      counted: "800000"
- topic: Dismissing a person is no refusal
  cases:
    - en: RESOLVED that the caretaker be dismissed.
      outcomes: adopted
    - en: RESOLVED that the appeal be dismissed.
      outcomes: rejected
- topic: A sum that another motion replaces
  cases:
    - en: |-
        Ek moved, seconded by Holm, to donate $5,000 to the food bank. Lund moved, seconded by Berg, to amend the motion to $3,000. The amendment passed 3-1. The motion as amended passed 4-0.
      outcomes: adopted | adopted-amended
      counted: "-"
    - en: |-
        Ek moved, seconded by Holm, to buy a mower for $900. Motion carried 3-1.
        Lund moved, seconded by Berg, to reconsider the purchase. Motion carried 4-0.
        Lund moved, seconded by Berg, to buy a mower for $700. Motion carried 4-0.
      counted: "700"
- topic: Labels above motions
  cases:
    - en: |-
        Moved by Councillor Ek,
        Seconded by Councillor Holm,
        That Council direct staff to build four tennis courts in Mill Park.
        AMENDMENT
        Moved by Councillor Lund,
        Seconded by Councillor Berg,
        That the courts have lighting.
        CARRIED
        MAIN MOTION, AS AMENDED
        The question was called on the Main Motion, as amended, and it was
        CARRIED
      outcomes: adopted-amended | adopted
- topic: Options that were rejected
  cases:
    - en: |-
        RESOLVED that the licence be granted for one year.
        !Reasons
        The kiosk suits the square.
        !Other options considered and rejected
        To refuse the licence.
      outcomes: adopted
- topic: One passage that is marked as the vote on both motions
  cases:
    - minutes: |-
        !City of Corran Mills
        !City Council
        !Minutes of the Regular Meeting
        March 4, 2024
        Present: Mayor Holm, Councilmembers Ek, Lund, Berg, Falk, Dahl, Vik

        !2. Sidewalk Ordinance
        Motion by Ek, second by Lund, to adopt Ordinance 24-12.
        Motion by Berg, second by Falk, to amend the ordinance by striking Section 3.
        Amendment failed 2-5.
        Original motion carried 5-2.

        !3. Library Roof Report
        The City Manager reported that the work is on schedule.
      outcomes: adopted | rejected
- topic: A vote that names its motion
  cases:
    - en: "Motion by Ek, second by Holm, to purchase a dump truck from Tarn Motors for $142,000.\nMotion by Lund, second by Berg, to table. Motion failed 1-3.\nVote on the original motion: Ayes 3, Nays 1. Motion carried."
      outcomes: adopted | rejected
      counted: "142000"
    - en: "Ek moved, seconded by Holm, to buy a truck for $42,000.\nVote on the main motion: Ayes 1, Nays 3. Motion failed."
      outcomes: rejected
      counted: "-"
    - en: "Ek moved, seconded by Holm, to purchase a truck from Tarn Motors for $142,000.\nLund moved, seconded by Berg, to amend the motion to require a warranty.\nVote on the amendment: Ayes 1, Nays 3. Motion failed.\nVote on the main motion: Ayes 3, Nays 1. Motion carried."
      outcomes: adopted | rejected
    - en: "Ek moved, seconded by Holm, to purchase a truck from Tarn Motors for $142,000.\nLund moved, seconded by Berg, to amend the motion to require a warranty.\nRoll call on the amendment:\nAyes: Lund, Berg, Ek\nNays: Holm\nMotion carried.\nRoll call on the main motion as amended:\nAyes: Ek\nNays: Holm, Lund, Berg\nMotion failed."
      outcomes: rejected | adopted
      counted: "-"
    - en: "Lind moved to buy a new truck for $45,000, seconded by Voss. Marlow moved to table the motion, seconded by Finch. Motion to table failed 2-5. The main motion carried 5-2."
      outcomes: adopted | rejected
      counted: "45000"
    - en: "Ek moved, seconded by Holm, to approve the rezoning. Lund moved, seconded by Berg, to refer the matter to the Planning Commission. The motion to refer failed 1-3. The original motion carried 3-1."
      outcomes: adopted | rejected
    - en: "Moved by Councillor Ek\nSeconded by Councillor Holm\nThat Council award the roof contract to Tarn Roofing Ltd. for $80,000.\nAmendment:\nMoved by Councillor Lund\nSeconded by Councillor Berg\nThat the work be finished by June.\nDEFEATED\nThe main motion was then put and CARRIED"
      outcomes: adopted | rejected
      counted: "80000"
    - en: "Moved by Councillor Ek\nSeconded by Councillor Holm\nThat Council award the roof contract to Tarn Roofing Ltd. for $80,000.\nAmendment:\nMoved by Councillor Lund\nSeconded by Councillor Berg\nThat the work be finished by June.\nDEFEATED\nMain Motion\nCARRIED"
      outcomes: adopted | rejected
    - en: "Cllr Ek proposed, seconded by Cllr Holm, that a new bench be bought for £900.\nCllr Lund proposed that the matter be deferred. This was lost by 1 vote to 3.\nThe original proposal was carried by 3 votes to 1."
      outcomes: adopted | rejected
      decidingCounts: 1 yes, 3 no | 3 yes, 1 no
    - pt: "A proposta foi rejeitada por 5 votos a 2."
      decidingCounts: 2 yes, 5 no
    - es: "La moción es rechazada por 5 votos a 2."
      decidingCounts: 2 yes, 5 no
- topic: A resolution that is printed above its motion
  cases:
    - en: "BE IT RESOLVED that the Town purchase a plow from Tarn Equipment for $30,000.\nEk moved to adopt Resolution 24-15, seconded by Holm. Motion failed 1-3."
      outcomes: rejected
      counted: "-"
    - en: "BE IT RESOLVED that the Town purchase a plow from Tarn Equipment for $30,000.\nEk moved to adopt Resolution 24-15, seconded by Holm. Motion carried 3-1."
      outcomes: adopted
      counted: "30000"
    - en: "BE IT RESOLVED that the Town purchase a plow from Tarn Equipment for $30,000.\nMotion by Ek, second by Holm, to approve. Motion failed 1-3."
      outcomes: rejected
    - en: "BE IT RESOLVED that the Town purchase a plow from Tarn Equipment for $30,000.\nDiscussion followed on the age of the old plow.\nEk moved to adopt the resolution, seconded by Holm. Motion failed 1-3."
      outcomes: rejected
    - en: "BE IT RESOLVED that the Town purchase a plow from Tarn Equipment for $30,000.\nEk moved to table the resolution, seconded by Holm. Motion carried 3-1."
      outcomes: postponed
      counted: "-"
    - en: "BE IT RESOLVED that the Town purchase a plow from Tarn Equipment for $30,000.\nThe Board discussed the cost.\nThe resolution was tabled."
      outcomes: postponed
      counted: "-"
- topic: An approved recommendation to refuse
  cases:
    - en: "The Food Bank applied for a grant of £2,000. The officer recommended that the application be refused.\nRESOLVED that the officer's recommendation be accepted."
      outcomes: rejected
      counted: "-"
    - en: "Staff recommends denial of the variance.\nEk moved, seconded by Holm, to accept the staff recommendation. Motion carried 4-0."
      outcomes: rejected
      counted: "-"
    - en: "The Planning Commission recommended denial of the rezoning.\nEk moved, seconded by Holm, to uphold the Planning Commission's recommendation. Motion carried 4-0."
      outcomes: rejected
      counted: "-"
    - en: "The officer's recommendation was to refuse the application.\nRESOLVED: in accordance with the officer's recommendation."
      outcomes: rejected
      counted: "-"
    - de: "Beschlussvorschlag:\nDer Antrag des Reitvereins auf einen Zuschuss von 25.000 € wird abgelehnt.\nBeschluss:\nWie vorgeschlagen beschlossen.\nAbstimmungsergebnis: einstimmig"
      outcomes: rejected
      counted: "-"
    - de: "Beschlussvorschlag:\nDer Antrag des Reitvereins auf einen Zuschuss wird abgelehnt.\nBeschluss:\nDem Beschlussvorschlag wird zugestimmt.\nAbstimmungsergebnis: einstimmig"
      outcomes: rejected
      counted: "-"
    - pt: "Os serviços propõem o indeferimento do pedido de apoio de 2.500 € do Clube Hípico.\nA Câmara deliberou, por unanimidade, aprovar a proposta."
      outcomes: rejected
      counted: "-"
    - pt: "Proposta: Indeferir o pedido de apoio de 2.500 € do Clube Hípico.\nA Câmara deliberou, por unanimidade, aprovar a proposta."
      outcomes: rejected
      counted: "-"
    - nl: "Het college stelt afwijzing van de subsidieaanvraag van € 25.000 voor.\nDe raad stemt in met het voorstel."
      outcomes: rejected
      counted: "-"
    - en: "The Planning Commission recommended denial. Staff recommends approval.\nEk moved, seconded by Holm, to accept the staff recommendation. Motion carried 4-0."
      outcomes: adopted
- topic: The sums of a motion that was changed or partly refused
  cases:
    - en: "RESOLVED that the grant of £500 to the Scouts be approved and that the request for £900 from the Bowls Club be declined."
      outcomes: adopted
      counted: "500"
    - da: "Indstilling\nDet indstilles, at der bevilges 400.000 kr. til ny legeplads.\nBeslutning:\nEt ændringsforslag fra V om at bevilge 200.000 kr. blev vedtaget med 3 stemmer mod 1."
      counted: "-"
    - en: "Ek moved, seconded by Holm, to amend the contract with Tarn Paving by adding $40,000. Motion failed 1-3.\nLund moved, seconded by Berg, to direct staff to seek new bids. Motion carried 4-0."
      title: Contract amendment with Tarn Paving for $40,000
      outcomes: rejected | adopted
      counted: "-"
- topic: Words that resemble a refusal or an amendment
  cases:
    - en: "The Planning Commission recommended denial of the rezoning.\nEk moved, seconded by Holm, to override the Planning Commission's recommendation and approve the rezoning. Motion carried 4-0."
      outcomes: adopted
    - en: "The auditor recommended that the council should not accept cash payments.\nRESOLVED that the auditor's recommendations be accepted."
      outcomes: adopted
    - da: Udvalget afviste ansøgningen om at renovere hallen og bevilge 50.000 kr.
      counted: "-"
    - en: "RESOLVED that a bench be bought for £900.\nThe Clerk presented the quote for the fence.\nCllr Ek moved approval, seconded by Cllr Holm. The motion was lost."
      outcomes: adopted | rejected
- topic: Terse minutes of a club
  cases:
    - en: Ek moves to create a sports committee. Holm seconds. Lund moves to amend to include Ek as its chair. Berg seconds amendment. Amendment passes. Motion passes.
      outcomes: adopted-amended | adopted
    - en: "Ek motions for Ida Berg to be an honorary member\n– Holm seconds\n– 2/3 majority vote needed\n– Majority in favour\n– Motion passes"
      outcomes: adopted
    - en: "a. Motioned by Bo Ek; seconded by Anna Holm\nb. Motion: passes"
      title: MOTION FOR UP TO $55 TO BE REIMBURSED TO IDA BERG
      outcomes: adopted
    - en: "Nominations: Bo Ek, Anna Holm, Peter Lund.\nEk and Holm decline. Peter Lund elected."
      outcomes: elected
    - en: The Board noted the concerns regarding the club's application and decided to deny membership for the club.
      outcomes: rejected
    - en: "RESOLUTION B\nBE IT RESOLVED that the owners replace the carpets for $12,000.\nThe cost was discussed at length.\nIt was MOVED (220) and SECONDED (222) to approve resolution B. This motion failed."
      outcomes: rejected
      counted: "-"
- topic: A form gives the result that it prints
  cases:
    - en: |-
        Motion: Motion to permit Councilmember Berg to join remotely in a Teams Call.
        Motion by: Holm
        Seconded by: Lund
        Action: Approved motion to permit Councilmember Berg to join remotely in a Teams Call.
        Aye: Holm, Lund, Berg, Ek
        Nay:
      outcomes: adopted
    - en: |-
        Motion: Motion to approve a grant of $5,000.
        Motion by: Holm
        Seconded by:
        Action: Motion failed due to lack of a second.
      outcomes: rejected
      counted: "-"
    - en: |-
        Motion: Motion to table Resolution No. 21.
        Motion by: Holm
        Seconded by: Lund
        Action: Tabled Resolution No. 21.
        Aye: Holm, Lund, Berg, Ek
        Nay:
      outcomes: postponed
    - en: |-
        Motion: Motion to table the first reading, as the documents are not final.
        Motion by: Holm
        Seconded by: Lund
        Action: Approved motion to table the first reading, as the documents are not final.
        Aye: Holm, Lund, Berg, Ek
        Nay:
      outcomes: postponed
    - en: |-
        Motion: Motion to permit Councilmember Berg to participate remotely in Zoom Presentation.
        Motion by: Holm
        Seconded by: Lund
        Action: Motion to permit Councilmember Berg to participate remotely in Zoom Presentation.
        Aye: Holm, Lund, Berg, Ek
        Nay:
      outcomes: adopted
    - en: Holm moved to approve a continuance to May 4. Lund seconded. Motion carried 4-0.
      outcomes: postponed
    - en: |-
        Motion: Fill the vacancy on the committee.
        Status: Accepted/Rejected
      knownOutcomes: "-"
- topic: A carried referral ends the main motion
  cases:
    - en: Holm moved to spend $9,000 on the roof. Lund seconded. Berg moved to refer the matter to the Finance Committee. Ek seconded. The motion to refer carried 3-1.
      outcomes: referred
      counted: "-"
    - en: Holm moved to spend $9,000 on the roof. Lund seconded. Berg moved to send the matter back to staff. Ek seconded. Carried 3-1.
      outcomes: referred
    - da: Anna Holm foreslog at bruge 90.000 kr. på taget. Ida Berg foreslog at henvise sagen til økonomiudvalget. Forslaget om henvisning blev vedtaget med 3 stemmer mod 1.
      outcomes: referred
      counted: "-"
    - de: Frau Holm beantragt, 9.000 Euro für das Dach auszugeben. Frau Berg beantragt, die Sache an den Finanzausschuss zu verweisen. Der Antrag auf Verweisung wird mit 3:1 Stimmen angenommen.
      outcomes: referred
- topic: A carried substitute takes the place of the main motion
  cases:
    - en: Holm moved to spend $7,000 on lights. Lund seconded. Berg offered a substitute motion to spend $4,000 on lights. Ek seconded. The substitute motion carried 3-1.
      outcomes: adopted
      counted: 4000
    - en: Holm moved to spend $7,000 on lights. Lund seconded. Berg moved a substitute motion to spend $4,000 on lights. Ek seconded. The substitute carried 3-1. The motion as substituted carried 4-0.
      counted: 4000
      decidingCounts: 4 yes, 0 no
    - en: Holm moved to spend $7,000 on lights. Lund seconded. Berg moved, as a substitute, to spend $4,000 on lights. Ek seconded. Motion carried 3-1.
      outcomes: adopted
      counted: 4000
    - en: Holm moved to spend $7,000 on lights. Lund seconded. Berg made a substitute motion to spend $4,000 on lights. Ek seconded. The substitute motion failed 1-3. The original motion carried 3-1.
      outcomes: adopted | rejected
      counted: 7000
    - da: Anna Holm foreslog at bruge 70.000 kr. på lamper. Ida Berg stillede modforslag om at bruge 40.000 kr. på lamper. Modforslaget blev vedtaget med 3 stemmer mod 1.
      counted: 40000
    - de: Frau Holm beantragt, 7.000 Euro für Lampen auszugeben. Frau Berg stellt den Gegenantrag, 4.000 Euro für Lampen auszugeben. Der Gegenantrag wird mit 3:1 Stimmen angenommen.
      counted: 4000
- topic: A substitute that is only mentioned replaces nothing
  cases:
    - da: "!Indstilling\nAt der bevilges 70.000 kr. til lys.\n!Beslutning\nBo Ek stillede modforslag om at bevilge 40.000 kr., som blev forkastet. Forslaget blev herefter vedtaget."
      operative: At der bevilges 70.000 kr. til lys.
    - da: "!Indstilling\nAt der bevilges 70.000 kr. til lys.\n!Beslutning\nGodkendt, idet der ikke var modforslag."
      counted: 70000
    - fi: "!Ehdotus\nLautakunta myöntää valaistukseen 7 000 euroa.\n!Päätös\nEhdotus hyväksyttiin. Bo Ek teki vastaehdotuksen, että myönnetään 4 000 euroa, mutta sitä ei kannatettu."
      operative: Lautakunta myöntää valaistukseen 7 000 euroa.
    - en: "The board discussed the need for Carl Dam to serve as a substitute for $500 a month.\nHolm moved to hire Carl Dam as a substitute custodian. Lund seconded. Motion carried 4-0."
      operative: "-"
- topic: The words of a lost motion are not adopted
  cases:
    - de: |-
        !Änderungsantrag:
        Der Gemeinderat beschließt, auf die Seilbahn zu verzichten und die Fläche am Bachufer aus der Planung zu streichen.
        Abgelehnt: Ja: 1 Nein: 3
        !Beschluss:
        Der Gemeinderat beschließt die Aufstellung des Bebauungsplans für die im Entwurf dargestellte Fläche.
        Beschlossen Ja: 3 Nein: 1
      operative: "-"
- topic: A verdict takes the only proposal of its item
  cases:
    - fr: |-
        !Il est proposé au conseil municipal :
        DE VALIDER l’ouverture de la piscine en nocturne le mardi.
        Monsieur Ek demande si un second maître-nageur sera nécessaire.
        Madame la Maire répond que non. Un bilan sera présenté en commission au mois de juin.
        «ADOPTÉ À L’UNANIMITÉ»
      operative: DE VALIDER l’ouverture de la piscine en nocturne le mardi.
    - es: |-
        Se propone al Pleno:
        APROBAR la apertura nocturna de la piscina los martes.
        El Sr. Ek pregunta si hace falta otro socorrista.
        La alcaldesa responde que no. Se presentará un balance en junio.
        «APROBADO POR UNANIMIDAD»
      operative: APROBAR la apertura nocturna de la piscina los martes.
    - fi: |-
        !Ehdotus
        Lautakunta tilaa Rantatielle uudet valaisimet.
        !Päätös
        Lautakunta kuuli asiassa rakennusmestari Eero Lahtelaa (läsnä klo 17.10-17.20) ja hyväksyi teknisen johtajan ehdotuksen.
      operative: Lautakunta tilaa Rantatielle uudet valaisimet.
    - en: |-
        !Recommendation
        That new lamps be ordered for Shore Road.
        !Decision
        The committee heard from the building surveyor, who was present from 5.10 to 5.20 pm, and approved the director's proposal.
      operative: That new lamps be ordered for Shore Road.
- topic: A motion that was not put
  cases:
    - en: |-
        To accept the proposed amendments to the constitution relating to fees.
        The first motion passed, so this motion was not necessary.
      knownOutcomes: no-decision
- topic: A decision that states its matter takes no other sentence
  cases:
    - en: Cllr Ek suggested that the Council consider planting the area north of the lake. The Council agreed to a recommendation from Cllr Holm that the pond be drained in September.
      operative: "-"
    - fr: Suite au nouveau devis, le nouveau montant prévisionnel HT s’élève à 147 823.25 €. Aussi, le conseil municipal, à l’unanimité décide de demander une subvention complémentaire au Conseil Général sur cette nouvelle base.
      operative: "-"
    - en: Ek suggested a new gate. The motion was approved.
      operative: Ek suggested a new gate.
    - en: It was suggested that the hall be painted. This suggestion was put into the form of a motion by Mr. Ek and seconded by Mr. Holm. Motion was carried.
      operative: It was suggested that the hall be painted.
    - en: Mr. Lund proposed a new survey. On motion of Mr. Ek, seconded by Mrs. Holm, the bid from Acme Paving Company for Elm Street was accepted.
      operative: "-"
- topic: A member proposes another sum than is recommended
  metBy: Byrådet
  cases:
    - da: "Puljens restbeløb er 310.000 kr.\n!Indstilling\nKulturchefen indstiller:\n1) At Havnekoret bevilges 120.000 kr.\n2) At Skakklubben bevilges 60.000 kr.\n3) At Broløbet bevilges 45.000 kr.\n!Beslutning\nBo Ek fremsatte ændringsforslag om, at beløbet i 1. at nedsættes til 80.000 kr. Ændringsforslaget blev vedtaget med 3 stemmer mod 2.\n2. at blev tiltrådt.\n3. at blev forkastet, da løbet er kommercielt."
      outcomes: adopted | rejected
      counted: "60000"
    - da: "Puljens restbeløb er 310.000 kr.\n!Indstilling\nKulturchefen indstiller:\n1) At Havnekoret bevilges 120.000 kr.\n2) At Skakklubben bevilges 60.000 kr.\n3) At Broløbet bevilges 45.000 kr.\n!Beslutning\nBo Ek stillede ændringsforslag om 75.000 kr. i stedet for 60.000 kr. Ændringsforslaget blev vedtaget.\nIndstillingen blev med denne ændring godkendt."
      counted: 120000 | 45000 | 75000
    - da: "Puljens restbeløb er 310.000 kr.\n!Indstilling\nKulturchefen indstiller:\n1) At Havnekoret bevilges 120.000 kr.\n2) At Skakklubben bevilges 60.000 kr.\n3) At Broløbet bevilges 45.000 kr.\n!Beslutning\nBo Ek stillede forslag om at hæve tilskuddet i 1. at til 400.000 kr. Kun forslagsstilleren stemte for, og forslaget opnåede således ikke flertal.\nHerefter blev indstillingen tiltrådt som forelagt."
      counted: 120000 | 60000 | 45000
- topic: The initials of voters number no items
  cases:
    - en: "That the ferry BE SOLD.\nYeas:\nMayor J. Lund\nA. Berg\nS. Dam\nS. Friis\nD. Quill\nC. Holm\nMotion Passed (6 to 0)\nThat the pier BE LEASED.\nYeas:\nMayor J. Lund\nA. Berg\nS. Dam\nS. Friis\nD. Quill\nC. Holm\nMotion Passed (6 to 0)\nThat the hall BE PAINTED.\nYeas:\nMayor J. Lund\nA. Berg\nS. Dam\nS. Friis\nD. Quill\nC. Holm\nMotion Passed (6 to 0)"
      present: J. Lund, A. Berg, S. Dam, S. Friis, D. Quill, C. Holm
      items: "2 General business: adopted, adopted, adopted"
    - en: "A. Lease of the pier\nC. Sale of the ferry\nE. Repair of the hall roof\nEk moved to approve the consent agenda. Motion carried."
      title: Consent agenda
      items: "2 Consent agenda: adopted | A Lease of the pier: adopted | C Sale of the ferry: adopted | E Repair of the hall roof: adopted"
- topic: A proposal of another sum is not what was decided
  cases:
    - en: |-
        Tenant: Ida Berg
        Landlord: Carl Dam
        Proposed rent increase: $337 (15%), effective date delayed until review
        Ms. Berg said she paid rent throughout the works.
        Mr. Dam said that the roof had been renewed.
        Motion and second for an increase of $95 (Member Ek and Member Lund). Motion passed 3-1.
      title: Case 1042 - 4 Mill Lane
      operative: "-"
    - en: |-
        Tenant: Ida Berg
        Landlord: Carl Dam
        Proposed Rent Increase: $350.00 (12.5%) effective June 1, 2021
        Ms. Berg said she paid rent throughout the works.
        Mr. Dam said that the roof had been renewed.
        The Committee made the following non-binding recommendation: $95 rent increase from June 1.
      title: Case 1042 - 4 Mill Lane
      operative: "-"
